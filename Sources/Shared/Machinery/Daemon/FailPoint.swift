import FoundationEssentials
import Glibc
import Synchronization

/// Points at which a test can make the process kill itself with SIGKILL. `GD2_FAIL_POINT` selects
/// one by name, in debug builds only. `name@3` triggers on the third pass.
public enum FailPoint {
    #if DEBUG
        private static let chosen: (name: String, time: Int) = {
            let spec = ProcessInfo.processInfo.environment["GD2_FAIL_POINT"] ?? ""
            let parts = spec.split(separator: "@")
            return (parts.first.map(String.init) ?? "", parts.count > 1 ? Int(parts[1]) ?? 1 : 1)
        }()
        private static let passes = Mutex(0)
    #endif

    public static func pass(_ name: String) {
        #if DEBUG
            guard name == chosen.name else { return }
            let time = passes.withLock { passes in
                passes += 1
                return passes
            }
            if time == chosen.time { kill(getpid(), SIGKILL) }
        #endif
    }
}
