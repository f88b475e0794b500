/// A process to be started.
public struct ProcessSpec: Hashable, Sendable {
    /// Name of its unit, without `.service`; unique for each start.
    public var unit: String
    public var description: String
    public var executable: String
    public var arguments: [String]
    /// The directories that the process uses. At shutdown, it is stopped before they are unmounted.
    public var directories: [String]

    public init(
        unit: String, description: String, executable: String, arguments: [String],
        directories: [String] = []
    ) {
        self.unit = unit
        self.description = description
        self.executable = executable
        self.arguments = arguments
        self.directories = directories
    }
}

public enum ProcessError: Error, Equatable, CustomStringConvertible {
    case failed(call: String, errno: Int32)
    case systemd(String)
    case noProcess
    case noFreePort(ClosedRange<Int>)

    public var description: String {
        switch self {
        case .failed(let call, let code): "\(call): \(errorText(code))"
        case .systemd(let why): "systemd request failed: \(why)"
        case .noProcess: "process exited during startup"
        case .noFreePort(let range):
            "all \(range.count) ports in port-range "
                + "\"\(range.lowerBound)-\(range.upperBound)\" are in use; extend the range in "
                + "gd2-brickd.toml and restart gd2-brickd"
        }
    }
}

/// A running process that another program started.
public struct KeptProcess: Hashable, Sendable {
    public var pid: Int32
    public var description: String
    /// As in ``ProcessSpec``.
    public var directories: [String]

    public init(pid: Int32, description: String, directories: [String]) {
        self.pid = pid
        self.description = description
        self.directories = directories
    }

    /// The name of its unit.
    var scope: String { "gluster-kept-\(pid).scope" }
}

/// Starts processes that outlive this one.
public protocol ProcessLauncher: Sendable {
    /// Starts the process and returns its PID.
    func launch(_ spec: ProcessSpec) async throws(ProcessError) -> Int32
    /// Lets a process outlive the unit that started it. Idempotent.
    func keep(_ process: KeptProcess) async throws(ProcessError)
    /// Orders `unit` to stop at shutdown before `directory` is unmounted. `disk` is a name for the
    /// directory's disk. Idempotent.
    func end(_ unit: String, before directory: String, disk: String) async
}
