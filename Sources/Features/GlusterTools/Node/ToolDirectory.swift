import FeatureModel
import GD2Error
import Glibc
import HostSystem

/// Reads and writes files below a directory, without following symbolic links. `gluster-mountbroker
/// setup` lets an unprivileged group write to one of its subdirectories.
struct ToolDirectory {
    let root: String

    /// Returns the text of a file that only this process's user can have written. Throws if the
    /// file was last modified before the Unix time `sinceMs`.
    func read(
        _ name: String, in directories: [String] = [], atMost limit: Int, sinceMs: Int64 = .min
    ) throws -> String {
        let path = ([root] + directories + [name]).joined(separator: "/")
        let parent = try descend(directories, creates: false)
        defer { close(parent) }
        let file = openat(parent, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
        guard file >= 0 else { throw FileError(path, "open", errno) }
        defer { close(file) }
        var status = stat()
        guard fstat(file, &status) == 0 else { throw FileError(path, "stat", errno) }
        guard status.st_mode & S_IFMT == S_IFREG, status.st_uid == geteuid(),
            status.st_mode & 0o022 == 0
        else { throw GD2Error(.invalid, "\(path) must be a regular file that only root can write") }
        guard Int64(status.st_mtim.tv_sec) >= sinceMs / 1_000 else {
            throw GD2Error(.invalid, "the request in \(path) has expired; run the command again")
        }
        guard status.st_size <= limit,
            let bytes = try DurableFile.read("/proc/self/fd/\(file)", atMost: limit),
            let text = String(validating: bytes, as: UTF8.self)
        else { throw GD2Error(.invalid, "\(path) must be UTF-8 text of at most \(limit) bytes") }
        return text
    }

    /// Replaces the file, and creates missing directories.
    func write(
        _ text: String, to name: String, in directories: [String] = [], isPublic: Bool = false
    ) throws {
        let parent = try descend(directories, creates: true)
        defer { close(parent) }
        do throws(FileError) {
            try DurableFile.replace("/proc/self/fd/\(parent)/\(name)", with: Array(text.utf8)) {
                if isPublic { fchmod($0, 0o644) }
            }
        } catch {
            let path = ([root] + directories + [name]).joined(separator: "/")
            throw FileError(path, error.call, error.code)
        }
    }

    /// Records in this directory and in `durable` that a command has started. Throws if only
    /// `durable` has the record, because a reboot has then erased the command's result.
    func recordStart(of id: String, durable: ToolDirectory) throws {
        let name = id + ".started"
        if FileStatus("\(durable.root)/\(name)") == nil {
            try write("", to: name)
            try durable.write("", to: name)
        } else if FileStatus("\(root)/\(name)") == nil {
            throw GD2Error(
                .conflict,
                "the command's result was lost because this node rebooted; "
                    + "check whether the command took effect before you run it again")
        }
    }

    private func descend(_ directories: [String], creates: Bool) throws -> Int32 {
        if creates { mkdir(root, 0o700) }
        var path = root
        var parent = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard parent >= 0 else { throw FileError(path, "open", errno) }
        for name in directories {
            path += "/" + name
            if creates { mkdirat(parent, name, 0o700) }
            let child = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
            let code = errno
            close(parent)
            guard child >= 0 else { throw FileError(path, "open", code) }
            parent = child
        }
        return parent
    }
}
