import FoundationEssentials
public import GD2Error

/// Work of a feature on a mount that nobody else sees. It runs in a process of its own: gd2-brickd
/// may reach no other node, and a mount may hang. Meanwhile a thread waits for the kernel, so it
/// is not async.
public struct MountedWork: Sendable {
    /// That of the question, by which ``NodeTools/runMounted(_:_:on:waits:)`` finds it.
    public let name: String
    private let body: @Sendable ([UInt8], String) throws(GD2Error) -> [UInt8]

    /// `work` also gets the folder with the volume's root.
    public init<Kind, Argument, Answer>(
        _ question: NodeCall<Kind, Argument, Answer>,
        _ work: @escaping @Sendable (Argument, String) throws(GD2Error) -> Answer
    ) {
        name = question.name
        body = { json, folder throws(GD2Error) in
            try question.encode(work(question.argument(json), folder))
        }
    }

    /// The answer to `argument`, both as JSON.
    public func run(_ argument: [UInt8], in folder: String) throws(GD2Error) -> [UInt8] {
        try body(argument, folder)
    }
}

/// A mount for ``MountedWork``.
public struct ClientMount: Hashable, Sendable {
    /// What the client asks gd2-pmap for.
    public var volfileID: String
    /// One of `GF_CLIENT_PID_…` (glusterfs/common-utils.h): xlators allow some of them more.
    public var clientPID: Int
    /// Its log file without folder and ending.
    public var logName: String
    /// More words for `glusterfs`.
    public var options: [String]
    /// The host of another cluster to fetch the volfile from; nil for this node's gd2-pmap.
    public var server: String?
    /// How long the work is waited for; nil: as long as a question may take.
    public var patience: Duration?

    public init(volfileID: String, clientPID: Int, logName: String, options: [String] = []) {
        self.volfileID = volfileID
        self.clientPID = clientPID
        self.logName = logName
        self.options = options
    }
}

extension NodeTools {
    /// Carries out the ``MountedWork`` that answers `question`.
    public func run<Kind, Argument, Answer>(
        _ question: NodeCall<Kind, Argument, Answer>, _ argument: Argument, on mount: ClientMount
    ) async throws(GD2Error) -> Answer {
        let json = try question.encode(argument)
        guard let answer = try await runMounted(question.name, json, on: mount, waits: true) else {
            throw GD2Error(
                .timedOut, "the volume could not be mounted in time: see \(mount.logName).log")
        }
        return try question.answer(answer)
    }

    /// Begins it, and does not wait for its end.
    public func start<Kind, Argument, Answer>(
        _ question: NodeCall<Kind, Argument, Answer>, _ argument: Argument, on mount: ClientMount
    ) async throws(GD2Error) {
        _ = try await runMounted(
            question.name, question.encode(argument), on: mount, waits: false)
    }
}
