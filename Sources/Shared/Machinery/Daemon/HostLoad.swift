import Glibc

/// Detects CPU contention, under which a slow response means that a program is busy, not broken.
public enum HostLoad {
    /// The number of runnable threads per CPU at which the host counts as busy.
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

    /// Returns the number of runnable threads: the 1 in `0.20 0.18 0.12 1/80 11206`
    /// (proc_loadavg(5)). The load averages lag by minutes.
    static func runnable(in text: String) -> Int? {
        let fields = text.split(separator: " ")
        guard fields.count >= 4 else { return nil }
        return fields[3].split(separator: "/").first.flatMap { Int($0) }
    }
}
