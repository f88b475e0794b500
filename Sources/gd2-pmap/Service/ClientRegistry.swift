import GlusterModel
import GlusterRPC
import Logging
import PmapAPI
import Synchronization
import Volgen

/// Tracks which volfiles each open connection has fetched, so that it can be notified of changes.
final class ClientRegistry: Sendable {
    private struct Fetched {
        var request: GetSpecRequest
        /// The volfile that the client has. Nil if its request failed; it may be using an older
        /// one.
        var rendered: VolfileServer.Rendered?
        /// Whether the client was sent `Rendered.replyAgain`.
        var isAgain = false
    }

    private struct Client {
        var connection: RPCConnection
        /// Keyed by the volfile ID as requested.
        var fetched: [String: Fetched] = [:]
        var opVersion: Int
        /// From the first volfile that each of the connection's bricks received.
        var firstAccess: [String: Set<StartupAccess>] = [:]
        /// True from ``beginRefetch(pid:key:_:)`` until the next fetch.
        var isRefetching = false
    }

    private let clients = Mutex<[Int: Client]>([:])

    /// Returns the response to send. A process that refetches its volfile applies the options only
    /// if the text has changed (glusterfsd-mgmt.c, `mgmt_getspec_cbk`).
    func fetched(
        _ request: GetSpecRequest, _ rendered: VolfileServer.Rendered, by connection: RPCConnection
    ) -> [UInt8] {
        var new = Fetched(request: request, rendered: rendered)
        let (last, isRefetch) = clients.withLock { clients in
            let client = clients[connection.id]
            let isRefetch = client?.isRefetching == true
            if isRefetch { clients[connection.id]?.isRefetching = false }
            return (client?.fetched[request.key], isRefetch)
        }
        // A shared process refetches all of its volfiles when one has changed.
        if let last, last.rendered?.reply == rendered.reply, !rendered.isShared {
            new.isAgain = isRefetch ? last.isAgain : !last.isAgain
        }
        note(new, connection)
        return new.isAgain ? rendered.replyAgain : rendered.reply
    }

    /// Subscribes the connection to a volfile, even if the request then fails. A running process
    /// keeps its old graph after an error and does not retry (`mgmt_getspec_cbk`).
    func requested(_ request: GetSpecRequest, by connection: RPCConnection) {
        note(Fetched(request: request), connection)
    }

    private func note(_ fetched: Fetched, _ connection: RPCConnection) {
        let (request, rendered) = (fetched.request, fetched.rendered)
        clients.withLock { clients in
            let known = clients[connection.id]?.fetched
            if let same = known?[request.key] {
                if rendered == nil { return }
                if same.rendered === rendered, same.request == request,
                    same.isAgain == fetched.isAgain
                {
                    return
                }
            } else if let known, known.count >= Limits.idsPerConnection {
                return
            }
            let new = Client(connection: connection, opVersion: request.maxOpVersion)
            clients[connection.id, default: new].fetched[request.key] = fetched
            if case .brick = VolfileID(request.key),
                clients[connection.id]?.firstAccess[request.key] == nil
            {
                clients[connection.id]?.firstAccess[request.key] = rendered?.access
            }
        }
    }

    func opVersion(of pid: Int32) -> Int? { local(pid: pid, key: "")?.opVersion }

    /// Prepares to send a local process exactly the text that it last received, unless its volfile
    /// has changed. Returns nil if the process is not connected.
    func beginRefetch(pid: Int32, key: String, _ server: VolfileServer)
        -> (connection: RPCConnection, needsRestart: Bool)?
    {
        guard let client = local(pid: pid, key: key) else { return nil }
        let needsRestart = client.fetched.contains { key, fetched in
            guard case .brick = VolfileID(key), let old = fetched.rendered,
                let new = try? server.volfile(
                    key, for: client.connection.peer, opVersion: client.opVersion)
            else { return false }
            return new.shape != old.shape
                || !new.access.isSuperset(of: client.firstAccess[key] ?? [])
                || new.volume.map { server.isTooOld(client.opVersion, for: $0) } == true
        }
        if !needsRestart { clients.withLock { $0[client.connection.id]?.isRefetching = true } }
        return (client.connection, needsRestart)
    }

    func hasRefetched(_ connection: RPCConnection) -> Bool {
        clients.withLock { $0[connection.id]?.isRefetching == false }
    }

    /// A process that connects over TCP has no known pid, and is found by its volfile.
    private func local(pid: Int32, key: String) -> Client? {
        clients.withLock { clients in
            clients.values.first { client in
                let peer = client.connection.peer
                return peer.isTrusted && peer.pid.map { $0 == pid } ?? (client.fetched[key] != nil)
            }
        }
    }

    /// Called when a shared process has detached a brick.
    func signedOut(_ brick: String, by connection: RPCConnection) {
        guard let path = try? BrickPath(validating: brick) else { return }
        clients.withLock { clients in
            for key in (clients[connection.id]?.fetched ?? [:]).keys {
                guard let group = VolfileID(key).group, key.hasSuffix(".\(group).\(path.dashed)")
                else { continue }
                clients[connection.id]?.fetched[key] = nil
                clients[connection.id]?.firstAccess[key] = nil
            }
        }
    }

    func close(_ connection: RPCConnection) {
        clients.withLock { $0[connection.id] = nil }
    }

    func connections(of volume: String) -> [RPCConnection] {
        clients.withLock { clients in
            clients.values.filter {
                $0.fetched.keys.contains { VolfileID($0) == .client(volume: volume) }
            }.map(\.connection)
        }
    }

    /// The connections that have requested a client volfile.
    func mounts(_ server: VolfileServer) -> [(peer: RPCPeer, volume: String, isOutdated: Bool)] {
        var found: [(peer: RPCPeer, volume: String, isOutdated: Bool)] = []
        for client in clients.withLock({ Array($0.values) }) {
            let peer = client.connection.peer
            for (key, fetched) in client.fetched {
                guard case .client(let volume) = VolfileID(key) else { continue }
                found.append((peer, volume, Self.isOutdated(fetched, peer, server)))
            }
        }
        return found
    }

    func list(volume: String) -> [VolfileClient] {
        clients.withLock { clients in
            clients.values.flatMap { client in
                client.fetched.values.compactMap { fetched in
                    guard volume.isEmpty || VolfileID(fetched.request.key).volume == volume else {
                        return nil
                    }
                    return VolfileClient(
                        address: client.connection.peer.description,
                        // mount.glusterfs prefixes the ID with a slash.
                        volfileID: String(fetched.request.key.drop { $0 == "/" }),
                        isTrusted: client.connection.peer.isTrusted,
                        opVersion: fetched.request.maxOpVersion)
                }
            }
        }
    }

    /// Returns the connections whose volfile has changed. Skips a brick whose graph would change
    /// shape, because that requires a restart.
    func outdated(_ server: VolfileServer) -> [RPCConnection] {
        clients.withLock { clients in
            var found: [RPCConnection] = []
            for (id, client) in clients
            where client.fetched.values.contains(where: {
                Self.isOutdated($0, client.connection.peer, server)
            }) {
                found.append(client.connection)
                // A shared process refetches the volfiles of its remaining bricks.
                clients[id]?.fetched = client.fetched.filter { VolfileID($0.key).group == nil }
            }
            return found
        }
    }

    private static func isOutdated(_ fetched: Fetched, _ peer: RPCPeer, _ server: VolfileServer)
        -> Bool
    {
        let key = fetched.request.key
        let now = try? server.volfile(key, for: peer, opVersion: fetched.request.maxOpVersion)
        guard let now, now !== fetched.rendered, now.reply != fetched.rendered?.reply else {
            return false
        }
        if case .brick = VolfileID(key), !now.isShared {
            return now.shape == fetched.rendered?.shape
        }
        return true
    }
}
