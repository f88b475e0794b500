import CLinks
import Formats
import Glibc
import GlusterRPC
import Networks

/// Fetches client volfiles as a mount does. A mount's `.meta` directory has the same graph, but
/// reading it would keep the mount busy, and can block on the dead node.
enum LayoutFetch {
    /// Tries this host's gd2-pmap, then those of the client's servers.
    static func layout(of process: GlusterProcess, avoiding unreachable: Set<IPAddress>)
        -> BrickSets?
    {
        let local = layout(of: process.volumes) {
            gd2_unix_connect("/run/glusterd.socket", Limits.fetchTimeoutMs)
        }
        if process.role == .brick { return local }
        // A volume of the same name may belong to another cluster, or use another network.
        let servers = Set(process.links.map(\.host))
        if let local, !local.addresses.isDisjoint(with: servers) { return local }
        for server in servers.subtracting(unreachable).shuffled().prefix(Limits.serversPerFetch) {
            let remote = layout(of: process.volumes) {
                gd2_tcp_connect(server.mapped, Ports.pmap, Limits.fetchTimeoutMs)
            }
            if let remote { return remote }
        }
        return nil
    }

    private static func layout(of volumes: [String], connect: () -> Int32) -> BrickSets? {
        var volfiles: [Volfile] = []
        for volume in volumes {
            let descriptor = connect()
            guard descriptor >= 0 else { return nil }
            defer { close(descriptor) }
            guard let fetched = try? volfile(volume, over: descriptor) else { return nil }
            volfiles.append(fetched)
        }
        return BrickSets(volfiles, resolve: IPAddress.resolve)
    }

    private static func volfile(_ id: String, over descriptor: Int32) throws -> Volfile? {
        let header = CallHeader(
            xid: 1, program: Programs.handshake, version: Programs.Handshake.version,
            procedure: Programs.Handshake.getSpec)
        let request = RecordDecoder.encode(
            callRecord(header, body: GetSpecRequest.query(id, opVersion: Int(Int32.max))))
        guard send(descriptor, request, request.count, Int32(MSG_NOSIGNAL)) == request.count else {
            return nil
        }
        var decoder = RecordDecoder(limit: Limits.volfileBytes)
        var buffer = [UInt8](repeating: 0, count: 64 << 10)
        let deadline = ContinuousClock.now + Duration.milliseconds(Limits.fetchTimeoutMs)
        while ContinuousClock.now < deadline {
            let count = recv(descriptor, &buffer, buffer.count, 0)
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
