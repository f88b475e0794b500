/// A process to be started.
public struct ProcessSpec: Hashable, Sendable {
    /// Name of its unit, without `.service`; unique for each start.
    public var unit: String
    public var description: String
    public var executable: String
    public var arguments: [String]
    /// Directories that it uses: at a shutdown it ends before their disks are unmounted.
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
        case .systemd(let why): "systemd did not start it: \(why)"
        case .noProcess: "it ended before it had begun"
        case .noFreePort(let range):
            "all \(range.count) ports of port-range "
                + "\"\(range.lowerBound)-\(range.upperBound)\" are in use: enlarge it in "
                + "gd2-brickd.toml and restart gd2-brickd"
        }
    }
}

/// A running process that somebody else started.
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
    /// Its pid. The process goes on when this one ends.
    func launch(_ spec: ProcessSpec) async throws(ProcessError) -> Int32
    /// Lets a process outlive the unit that started it; twice is as good as once.
    func keep(_ process: KeptProcess) async throws(ProcessError)
    /// At a shutdown, `unit` ends before the disk of `directory` is unmounted. `disk` is a name for
    /// it; twice is as good as once.
    func end(_ unit: String, before directory: String, disk: String) async
}
