import Glibc

/// This process's limit on open files (RLIMIT_NOFILE in getrlimit(2)).
enum FileLimit {
    struct TooLow: Error, Equatable, CustomStringConvertible {
        var limit: UInt

        var description: String {
            "the open file limit is \(limit), but at least \(Limits.openFilesMin) is required; "
                + "raise the limit with LimitNOFILE= in the systemd unit or with ulimit -n"
        }
    }

    /// Thousands of clients need more descriptors than systemd's default of 1024.
    static func raise() {
        guard var files = now else { return }
        files.rlim_cur = min(files.rlim_max, Limits.openFiles)
        setrlimit(resource, &files)
    }

    /// Fails early, because an event loop that cannot get a descriptor would crash much later.
    static func check() throws(TooLow) {
        guard let files = now, files.rlim_cur < Limits.openFilesMin else { return }
        throw TooLow(limit: files.rlim_cur)
    }

    private static var resource: __rlimit_resource_t {
        __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
    }

    private static var now: rlimit? {
        var files = rlimit()
        return getrlimit(resource, &files) == 0 ? files : nil
    }
}
