import Formats
import FoundationEssentials
import Glibc
import HostSystem

/// The processes of this host, from proc(5).
public enum ProcessTable {
    public struct Entry: Hashable, Sendable {
        public var pid: Int32
        public var arguments: [String]

        public init(pid: Int32, arguments: [String]) {
            self.pid = pid
            self.arguments = arguments
        }

        /// Returns the argument that follows `flag`.
        public func value(after flag: String) -> String? {
            arguments.firstIndex(of: flag).flatMap { index in
                index + 1 < arguments.count ? arguments[index + 1] : nil
            }
        }
    }

    /// Returns the time since a process started, or nil if it does not exist (proc_pid_stat(5),
    /// field 22).
    public static func age(of pid: Int32) -> Duration? {
        guard let data = ProcFile.contents(of: "/proc/\(pid)/stat"),
            // The program name is in parentheses, and can itself contain spaces and parentheses.
            let end = data.lastIndex(of: UInt8(ascii: ")"))
        else { return nil }
        let fields = data[end...].split(separator: UInt8(ascii: " "))
        guard fields.count > 20, let ticks = Int64(String(decoding: fields[20], as: UTF8.self))
        else { return nil }
        var now = timespec()
        clock_gettime(CLOCK_BOOTTIME, &now)
        let ticksPerSecond = Int64(sysconf(Int32(_SC_CLK_TCK)))
        return .seconds(now.tv_sec) + .nanoseconds(now.tv_nsec)
            - .milliseconds(ticks * 1000 / ticksPerSecond)
    }

    /// Whether a signal has stopped a process (proc_pid_stat(5), field 3).
    public static func isStopped(_ pid: Int32) -> Bool {
        guard let data = ProcFile.contents(of: "/proc/\(pid)/stat"),
            let end = data.lastIndex(of: UInt8(ascii: ")"))
        else { return false }
        return data[end...].dropFirst(2).first == UInt8(ascii: "T")
    }

    /// Returns the number of voluntary context switches of each thread, grouped by thread name
    /// (`voluntary_ctxt_switches` in proc_pid_status(5)).
    public static func waits(of pid: Int32) -> [String: [Int]] {
        let directory = "/proc/\(pid)/task"
        var waits: [String: [Int]] = [:]
        for thread in directoryEntries(directory) ?? [] {
            guard let data = ProcFile.contents(of: "\(directory)/\(thread)/status") else {
                continue
            }
            var fields: [Substring: Substring] = [:]
            for line in String(decoding: data, as: UTF8.self).nonEmptyLines {
                let parts = line.split(separator: ":\t", maxSplits: 1)
                if parts.count == 2 { fields[parts[0]] = parts[1] }
            }
            guard let name = fields["Name"],
                let count = fields["voluntary_ctxt_switches"].flatMap({ Int($0) })
            else { continue }
            waits[String(name), default: []].append(count)
        }
        return waits
    }

    /// Returns the IDs of the process's threads that are called `name`.
    public static func threads(named name: String, of pid: Int32) -> Set<String> {
        let directory = "/proc/\(pid)/task"
        let all = directoryEntries(directory) ?? []
        return Set(
            all.filter {
                ProcFile.contents(of: "\(directory)/\($0)/comm") == Array("\(name)\n".utf8)
            })
    }

    /// Returns the running processes with these program names. Zombies are omitted because their
    /// command line is empty.
    public static func processes(named names: Set<String>) -> [Entry] {
        let numbers = directoryEntries("/proc") ?? []
        return numbers.compactMap { Int32($0) }.sorted().compactMap { pid in
            guard let data = ProcFile.contents(of: "/proc/\(pid)/cmdline") else { return nil }
            // Filter before decoding, because only a few of possibly thousands of processes match.
            let program = data.prefix { $0 != 0 }.split(separator: UInt8(ascii: "/")).last ?? []
            guard names.contains(String(decoding: program, as: UTF8.self)) else { return nil }
            return entry(pid, commandLine: data)
        }
    }

    /// Returns nil if the process has exited.
    public static func process(_ pid: Int32) -> Entry? {
        ProcFile.contents(of: "/proc/\(pid)/cmdline").map { entry(pid, commandLine: $0) }
    }

    private static func entry(_ pid: Int32, commandLine: [UInt8]) -> Entry {
        let fields = commandLine.split(separator: 0, omittingEmptySubsequences: false)
        return Entry(pid: pid, arguments: fields.map { String(decoding: $0, as: UTF8.self) })
    }

    /// The ID of the current boot (`/proc/sys/kernel/random/boot_id`).
    public static func bootID() -> String {
        let text = ProcFile.contents(of: "/proc/sys/kernel/random/boot_id") ?? []
        return String(decoding: text, as: UTF8.self).filter { $0 != "\n" }
    }
}
