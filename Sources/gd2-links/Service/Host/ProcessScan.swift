import Glibc
import HostSystem
import Processes

/// Finds root's GlusterFS processes and their connections in proc(5).
enum ProcessScan {
    static func processes(with sockets: [UInt32: TCPSocket]) -> [GlusterProcess] {
        let entries = ProcessTable.processes(named: ["glusterfs", "glusterfsd", "ganesha.nfsd"])
        return entries.compactMap { entry -> GlusterProcess? in
            let isGanesha = entry.arguments.first?.hasSuffix("ganesha.nfsd") == true
            // Any user can choose a process's name and arguments.
            guard text("/proc/\(entry.pid)/status")?.contains("\nUid:\t0\t") == true,
                var process = isGanesha
                    ? ganesha(entry) : GlusterProcess(pid: entry.pid, arguments: entry.arguments)
            else { return nil }
            let owned = descriptors(of: entry.pid)
            let ports = owned.keys.compactMap { sockets[$0] }.filter(\.listens).map(\.localPort)
            for (inode, descriptor) in owned {
                guard let socket = sockets[inode], !socket.listens, socket.remotePort != Ports.pmap,
                    ports.contains(socket.localPort) == (process.role == .brick),
                    // Ganesha also connects to directory and lock services.
                    !isGanesha || socket.remotePort >= Ports.firstBrick
                else { continue }
                process.links.append(
                    Link(
                        inode: inode, descriptor: descriptor, host: socket.remote,
                        port: socket.remotePort))
            }
            return process.links.isEmpty ? nil : process
        }
    }

    /// Reads the volumes of a gateway from the file that Exports' `GaneshaConfig` renders.
    private static func ganesha(_ entry: ProcessTable.Entry) -> GlusterProcess? {
        guard let path = entry.value(after: "-f"), path.hasPrefix("/run/gluster-gateway/"),
            let configuration = text(path)
        else { return nil }
        let volumes = Set(configuration.matches(of: /\sVolume = "([^"]+)";/).map { String($0.1) })
        if volumes.isEmpty { return nil }
        return GlusterProcess(pid: entry.pid, role: .client, volumes: volumes.sorted())
    }

    /// Returns the descriptors of a process's sockets, by inode.
    private static func descriptors(of pid: Int32) -> [UInt32: Int32] {
        let (prefix, capacity) = ("socket:[", 32)
        var buffer = [CChar](repeating: 0, count: capacity)
        var found: [UInt32: Int32] = [:]
        for name in directoryEntries("/proc/\(pid)/fd") ?? [] {
            let count = readlink("/proc/\(pid)/fd/\(name)", &buffer, capacity)
            guard count > 0 else {
                logFailure(of: "readlink", "/proc/\(pid)/fd")
                continue
            }
            let bytes = buffer.prefix(count).map { UInt8(truncatingIfNeeded: $0) }
            let target = String(decoding: bytes, as: UTF8.self)
            guard target.hasPrefix(prefix),
                let inode = UInt32(target.dropFirst(prefix.count).dropLast())
            else { continue }
            found[inode] = Int32(name)
        }
        return found
    }

    private static func text(_ path: String) -> String? {
        ProcFile.contents(of: path).map { String(decoding: $0, as: UTF8.self) }
    }
}
