import Glibc

/// Waits for new files in a directory (inotify(7)).
struct DirectoryWatch: ~Copyable {
    private let path: String
    private let descriptor = inotify_init1(Int32(IN_CLOEXEC | IN_NONBLOCK))

    init(_ path: String) { self.path = path }
    deinit { close(descriptor) }

    /// Call this before each check of the directory, which may have been replaced. Returns false if
    /// the directory is missing or the user's inotify watches are exhausted.
    func watch() -> Bool {
        inotify_add_watch(descriptor, path, UInt32(IN_MOVED_TO | IN_CLOSE_WRITE)) >= 0
    }

    /// Blocks the thread.
    func wait(atMostMs: Int32) {
        var waiting = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
        poll(&waiting, 1, atMostMs)
        var events = [UInt8](repeating: 0, count: 4_096)
        while read(descriptor, &events, events.count) > 0 {}
    }
}
