import EventLoops
public import Feature
public import GD2Error

extension NodeTools {
    public func unmount(_ directory: String) async throws(GD2Error) {
        try await runWhenFree("/bin/umount", [directory])
    }

    /// Repeats a program that finds its file system busy. gd2-brickd writes a brick's label just
    /// after its volume has stopped, and a ZFS dataset can stay busy after it was unmounted.
    func runWhenFree(_ program: String, _ arguments: [String]) async throws(GD2Error) {
        for pause in Limits.busyPauses {
            do {
                try await output(of: program, arguments)
                return
            } catch {
                guard error.message.contains(" is busy"),
                    (try? await ServiceClock.system.sleep(pause)) != nil
                else { throw error }
            }
        }
        try await output(of: program, arguments)
    }
}
