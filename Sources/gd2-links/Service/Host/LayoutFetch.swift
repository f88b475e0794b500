import CLinks
import Formats
import GlusterRPC
import HostSystem
import Networks

/// Fetches client volfiles as a mount does. A mount's `.meta` directory has the same graph, but
/// reading it would keep the mount busy, and can block on the dead node.
enum LayoutFetch {
    /// Tries this host's gd2-pmap, then those of the client's servers.
    static func layout(of process: GlusterProcess, avoiding unreachable: Set<IPAddress>)
        -> BrickSets?
    {
        let local = layout(of: process.volumes) {
            PmapConnection(gd2_unix_connect("/run/glusterd.socket", Limits.fetchTimeoutMs))
        }
        if process.role == .brick { return local }
        // A volume of the same name may belong to another cluster, or use another network.
        let servers = Set(process.links.map(\.host))
        if let local, !local.addresses.isDisjoint(with: servers) { return local }
        for server in servers.subtracting(unreachable).shuffled().prefix(Limits.serversPerFetch) {
            for directory in certificateDirectories(of: process) {
                let encrypted = layout(of: process.volumes) { () -> PmapConnection? in
                    let connection = connect(to: server)
                    return connection?.startTLS(certificates: directory) == true ? connection : nil
                }
                if let encrypted { return encrypted }
            }
            let plain = layout(of: process.volumes) { connect(to: server) }
            if let plain { return plain }
        }
        return nil
    }

    private static func connect(to server: IPAddress) -> PmapConnection? {
        PmapConnection(gd2_tcp_connect(server.mapped, Ports.pmap, Limits.fetchTimeoutMs))
    }

    /// The directory depends on the build of GlusterFS, which may be in a container.
    private static func certificateDirectories(of process: GlusterProcess) -> [String] {
        let known: [String] = ["/usr/lib/ssl", "/etc/ssl", "/etc/pki/tls"]
        return known.map { "/proc/\(process.pid)/root\($0)" }
            .filter { FileStatus($0 + "/glusterfs.pem") != nil }
    }

    private static func layout(of volumes: [String], open: () -> PmapConnection?) -> BrickSets? {
        var volfiles: [Volfile] = []
        for volume in volumes {
            guard let connection = open(), let fetched = try? volfile(volume, over: connection)
            else { return nil }
            volfiles.append(fetched)
        }
        return BrickSets(volfiles, resolve: IPAddress.resolve)
    }

    private static func volfile(_ id: String, over connection: PmapConnection) throws -> Volfile? {
        let header = CallHeader(
            xid: 1, program: Programs.handshake, version: Programs.Handshake.version,
            procedure: Programs.Handshake.getSpec)
        let request = RecordDecoder.encode(
            callRecord(header, body: GetSpecRequest.query(id, opVersion: Int(Int32.max))))
        guard connection.send(request) else { return nil }
        var decoder = RecordDecoder(limit: Limits.volfileBytes)
        var buffer = [UInt8](repeating: 0, count: 64 << 10)
        let deadline = ContinuousClock.now + Duration.milliseconds(Limits.fetchTimeoutMs)
        while ContinuousClock.now < deadline {
            let count = connection.receive(into: &buffer)
            guard count > 0 else { return nil }
            for record in try decoder.add(buffer.prefix(count)) {
                guard case .reply(_, .success(let body)) = try Message(record) else { continue }
                guard let text = try GetSpecReply.text(of: body) else { return nil }
                return try Volfile(parsing: text)
            }
        }
        return nil
    }
}
