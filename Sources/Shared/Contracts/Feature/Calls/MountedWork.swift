import FoundationEssentials
public import GD2Error

/// A feature's work on a private mount. It runs in a separate process, because gd2-brickd may not
/// connect to other nodes and a mount can hang. It blocks a thread in the kernel, so it is not
/// async.
public struct MountedWork: Sendable {
    /// The name of the call, which ``NodeTools/runMounted(_:_:on:waits:)`` uses to find the work.
    public let name: String
    private let body: @Sendable ([UInt8], String) throws(GD2Error) -> [UInt8]

    /// `work` also receives the directory where the volume is mounted.
    public init<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>,
        _ work: @escaping @Sendable (Argument, String) throws(GD2Error) -> Answer
    ) {
        name = call.name
        body = { json, directory throws(GD2Error) in
            try call.encode(work(call.argument(json), directory))
        }
    }

    /// Both the argument and the result are JSON.
    public func run(_ argument: [UInt8], in directory: String) throws(GD2Error) -> [UInt8] {
        try body(argument, directory)
    }
}

/// A mount for ``MountedWork``.
public struct ClientMount: Hashable, Sendable {
    /// The volfile that the client requests from gd2-pmap.
    public var volfileID: String
    /// One of `GF_CLIENT_PID_…` (glusterfs/common-utils.h). Xlators give some of them privileges.
    public var clientPID: Int
    /// The name of the log file, without directory or extension.
    public var logName: String
    /// Extra arguments for `glusterfs`.
    public var options: [String]
    /// The host of another cluster to fetch the volfile from; nil for this node's gd2-pmap.
    public var server: String?
    /// How long to wait for the work. Nil uses the timeout of a node call.
    public var timeout: Duration?

    public init(volfileID: String, clientPID: Int, logName: String, options: [String] = []) {
        self.volfileID = volfileID
        self.clientPID = clientPID
        self.logName = logName
        self.options = options
    }
}

extension NodeTools {
    /// Runs the ``MountedWork`` that handles `call`.
    public func run<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, on mount: ClientMount
    ) async throws(GD2Error) -> Answer {
        let json = try call.encode(argument)
        guard let answer = try await runMounted(call.name, json, on: mount, waits: true) else {
            throw GD2Error(
                .timedOut,
                "timed out mounting the volume; see \(mount.logName).log in the "
                    + "GlusterFS log directory")
        }
        return try call.answer(answer)
    }

    /// Starts the work without waiting for it to finish.
    public func start<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, on mount: ClientMount
    ) async throws(GD2Error) {
        _ = try await runMounted(
            call.name, call.encode(argument), on: mount, waits: false)
    }
}
