import FoundationEssentials

/// The executable that a daemon runs when it starts one of its own subcommands.
public enum OwnProgram {
    /// The installed file. After an upgrade, /proc/self/exe is the old executable, which cannot
    /// start because its shared library has been removed.
    public static let path: String = {
        if let name = CommandLine.arguments.first, name.hasPrefix("/") { return name }
        let link = "/proc/self/exe"
        return path(ofLink: try? FileManager.default.destinationOfSymbolicLink(atPath: link))
            ?? link
    }()

    /// The kernel appends a suffix to the link once the file is replaced (proc_pid_exe(5)).
    static func path(ofLink target: String?) -> String? {
        let suffix = " (deleted)"
        return target.map { $0.hasSuffix(suffix) ? String($0.dropLast(suffix.count)) : $0 }
    }
}
