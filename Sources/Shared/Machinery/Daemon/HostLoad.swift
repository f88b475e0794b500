import Glibc

/// Whether programs wait for this host's CPUs: then one that answers late is busy, not broken.
public enum HostLoad {
    /// Threads that want to run, for each CPU, from which on the host is busy.
    private static let busy = 4

    public static var isBusy: Bool {
        // `ProcSubset=pid` hides /proc/loadavg, so the units bind-mount it at /run/gd2/loadavg.
        let file = fopen("/proc/loadavg", "re") ?? fopen("/run/gd2/loadavg", "re")
        guard let file else { return false }
        defer { fclose(file) }
        var line = [CChar](repeating: 0, count: 128)
        guard fgets(&line, Int32(line.count), file) != nil else { return false }
        let text = String(decoding: line.prefix { $0 != 0 }.map(UInt8.init), as: UTF8.self)
        let cpus = max(1, Int(sysconf(Int32(_SC_NPROCESSORS_ONLN))))
        return runnable(in: text).map { $0 >= busy * cpus } ?? false
    }

    /// Of `0.20 0.18 0.12 1/80 11206` the 1: who runs or wants to (proc_loadavg(5)). The averages
    /// before it follow only within minutes.
    static func runnable(in text: String) -> Int? {
        let words = text.split(separator: " ")
        guard words.count >= 4 else { return nil }
        return words[3].split(separator: "/").first.flatMap { Int($0) }
    }
}
