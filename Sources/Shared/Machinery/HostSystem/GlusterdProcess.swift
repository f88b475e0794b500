import Glibc

/// GlusterFS's own management daemon, which runs alongside gd2 until gd2 takes over.
public enum GlusterdProcess {
    /// Whether the process in the PID file is running. The check of `name` guards against PID
    /// reuse. glusterd's systemd unit sets the file's path (extras/systemd/glusterd.service.in).
    public static func isRunning(
        pidFile: String = "/run/glusterd.pid", name: String = "glusterd"
    ) -> Bool {
        pid(in: pidFile, name: name) != nil
    }

    /// Returns the PID in a PID file if that process is running and is called `name`.
    public static func pid(
        in file: String = "/run/glusterd.pid", name: String = "glusterd"
    ) -> Int32? {
        guard let pid = line(of: file).flatMap({ Int32($0) }),
            // A zombie has an empty command line.
            let program = line(of: "/proc/\(pid)/cmdline"),
            // gd2's stand-in has glusterd's name and PID file (units/glusterd-stand-in.conf).
            program != "/usr/lib/gd2/glusterd"
        else { return nil }
        return line(of: "/proc/\(pid)/comm") == name ? pid : nil
    }

    private static func line(of path: String) -> String? {
        guard let file = fopen(path, "re") else { return nil }
        defer { fclose(file) }
        var bytes = [CChar](repeating: 0, count: 64)
        guard fgets(&bytes, Int32(bytes.count), file) != nil else { return nil }
        return String(decoding: bytes.prefix { $0 > 0x20 }.map(UInt8.init), as: UTF8.self)
    }
}
