public import GD2Error
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import LocalGRPC
public import ServiceLifecycle
import SwiftProtobuf

/// A GlusterFS process that fetched a volfile on a connection that is still open.
public struct VolfileClient: Hashable, Sendable {
    public var address: String
    public var volfileID: String
    public var isTrusted: Bool
    public var opVersion: Int

    public init(address: String, volfileID: String, isTrusted: Bool, opVersion: Int) {
        self.address = address
        self.volfileID = volfileID
        self.isTrusted = isTrusted
        self.opVersion = opVersion
    }
}

/// A client for gd2-pmap's Unix socket.
public struct PmapClient: Service {
    private let local: LocalClient

    public init(path: String) throws { local = try LocalClient(path: path) }

    /// Keeps the connection open until the task is cancelled or shut down.
    public func run() async throws { try await local.run() }

    /// Throws if gd2-pmap does not respond within `timeout`.
    public func ping(timeout: Duration) async throws(GD2Error) {
        // No volume has this name.
        _ = try await clients(of: "/", timeout: timeout)
    }

    /// An empty `volume` lists the clients of all volumes.
    public func clients(of volume: String, timeout: Duration = .milliseconds(800))
        async throws(GD2Error) -> [VolfileClient]
    {
        let pmap = Gd2_Pmap_V1_Pmap.Client(wrapping: local.client)
        do {
            let reply = try await pmap.listClients(
                .with { $0.volume = volume },
                options: LocalClient.options(timeout: timeout, wait: true))
            return reply.clients.map { client in
                VolfileClient(
                    address: client.address, volfileID: client.volfileID,
                    isTrusted: client.trusted, opVersion: Int(client.opVersion))
            }
        } catch let error as RPCError {
            throw GD2Error(error, from: "gd2-pmap")
        } catch {
            throw GD2Error(.unavailable, "request to gd2-pmap failed: \(error)")
        }
    }
}
