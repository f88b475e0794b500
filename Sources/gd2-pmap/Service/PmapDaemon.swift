import BrickAPI
import CLinux
public import Daemon
public import Feature
import FoundationEssentials
import GD2Error
import GRPCCore
import Glibc
import GlusterRPC
import LocalGRPC
import Logging
import Networks
import PmapAPI
public import ServiceLifecycle
import StoreAPI
import StoreMirror
public import StoreSchema
import SwiftProtobuf

/// gd2-pmap: volfiles and ports for GlusterFS processes, on the shared port and the local socket.
public enum PmapDaemon {
    public static func services(
        _ context: DaemonContext<PmapConfiguration>, _ build: SuiteBuild, _ features: [Feature]
    ) throws -> [any Service] {
        let configuration = context.configuration
        try FileManager.default.createDirectory(
            atPath: configuration.stateDirectory, withIntermediateDirectories: true)
        let store = try StoreClient(
            path: configuration.storeSocket,
            caller: CallerBuild(program: "gd2-pmap", report: build.report))
        let mirror = StoreMirror(
            store: store,
            prefixes: { keys in
                [
                    keys.peers, keys.volumes, keys.reported, keys.clusterOptions, keys.networks,
                    keys.certificateState, keys.volumeSecret, keys.secrets(reader: "gd2-pmap"),
                ]
            }, stateFile: configuration.stateDirectory + "/view", log: context.log)
        let source = CertificateSource(context)
        let volfiles = VolfileServer(
            daemons: features.flatMap(\.daemons), certificates: source.directoryForBricks,
            log: context.log)
        volfiles.update(mirror.view)
        let clients = ClientRegistry()
        let applied = AppliedView()
        context.onDump("view") { applied.summary(of: mirror.view) }
        context.onDump("clients") {
            clients.list(volume: "").map {
                "\($0.volfileID) \($0.address) op-version \($0.opVersion)"
            }
        }
        let boot = BootPhase(socket: configuration.localSocket)
        let ports = PortService(
            client: try BrickClient(path: configuration.brickdSocket),
            timeout: { brick in
                // The TLS port becomes available shortly after the plaintext port.
                if let brick = PortEntry.brick(ofEncrypted: brick) {
                    return volfiles.hasStartedBrick(brick) ? Limits.portWait : .zero
                }
                let left = boot.left
                return left > .zero && volfiles.hasStartedBrick(brick) ? left : .zero
            }, log: context.log)
        let topologies = TopologyConfirmation(
            volfiles: volfiles, mirror: mirror, cluster: ClusterClient(store), boot: boot,
            log: context.log)
        let refused = RefusedClients(log: context.log)
        let kinds = features.flatMap(\.daemons).map { ($0.title, $0.kind) }
        let responder = CLIResponder(
            volfiles: volfiles, topologies: topologies, store: store, refused: refused,
            daemonKinds: Dictionary(kinds) { first, _ in first })
        let cli = CLIProgram(
            setting: RemoteQueries(rawValue: configuration.remoteQueries) ?? .off,
            responder: responder, refused: refused)
        let programs = GlusterPrograms(
            volfiles: volfiles, topologies: topologies, clients: clients, ports: ports,
            refused: refused, snapshots: SnapshotLists(volfiles: volfiles), cli: cli)
        let server = RPCServer(dispatcher: programs.dispatcher, log: context.log) { connection in
            clients.close(connection)
            programs.snapshots.close(connection)
            ports.close(connection: connection.id)
        }
        let names = CallerTable.shipped.merging(configuration.callers) { _, own in own }
        return [
            store, mirror, ports,
            VolfileNotifier(
                mirror: mirror, volfiles: volfiles, topologies: topologies, clients: clients,
                snapshots: programs.snapshots, applied: applied, log: context.log),
            try gateway(context, clients, CallerTable(names: names, self: geteuid())),
            // Services stop in reverse order, so the listeners stop first.
            try localListener(context, server),
            try portListener(context, server, source.certificates, refused) { serial in
                volfiles.cluster.certificates.revoked.contains { $0.serial == serial }
            },
        ]
    }

    private static func portListener(
        _ context: DaemonContext<PmapConfiguration>, _ server: RPCServer,
        _ certificates: GlusterCertificates?, _ refused: RefusedClients,
        isRevoked: @escaping @Sendable (String) -> Bool
    ) throws -> PortListener {
        let configuration = context.configuration
        let listener = try context.listener(
            "rpc", or: .tcp(host: configuration.listenAddress, port: configuration.port))
        return PortListener(
            listener: listener, firstByteSeconds: configuration.firstByteSeconds,
            sender: DescriptorSender(path: configuration.handoverSocket),
            peers: TCPPeer(owners: owners(context)), server: server,
            certificates: certificates, requiresTLS: configuration.requireEncryption,
            refused: refused, isRevoked: isRevoked, log: context.log)
    }

    /// systemd opens the socket, because gd2-pmap's sandbox only lets it create Unix sockets.
    private static func owners(_ context: DaemonContext<PmapConfiguration>) -> SocketOwners? {
        do {
            let descriptor = try context.listener(
                "sock-diag", or: .netlink(protocol: NETLINK_SOCK_DIAG))
            return SocketOwners(descriptor: descriptor)
        } catch {
            context.log.warning(
                "failed to open sock_diag socket; local root mounts over TCP will not be trusted",
                metadata: ["error": "\(error)"])
            return nil
        }
    }

    private static func localListener(
        _ context: DaemonContext<PmapConfiguration>, _ server: RPCServer
    ) throws -> LocalListener {
        let path = context.configuration.localSocket
        return LocalListener(
            listener: try context.listener("rpc-local", or: .unix(path: path, mode: 0o600)),
            server: server)
    }

    private static func gateway(
        _ context: DaemonContext<PmapConfiguration>, _ clients: ClientRegistry,
        _ callers: CallerTable
    ) throws -> LocalServer {
        let path = context.configuration.pmapSocket
        let descriptor = try context.listener("pmap", or: .unix(path: path, mode: 0o660))
        return LocalServer(
            listening: descriptor, callers: callers, services: [PmapGateway(clients: clients)],
            log: context.log)
    }
}

/// The root-only Unix socket.
private struct LocalListener: Service {
    let listener: Int32
    let server: RPCServer

    func run() async throws {
        try await server.serveUnix(listening: listener)
    }
}

/// Notifies only the clients whose volfile has changed.
private struct VolfileNotifier: Service {
    let mirror: StoreMirror
    let volfiles: VolfileServer
    let topologies: TopologyConfirmation
    let clients: ClientRegistry
    let snapshots: SnapshotLists
    let applied: AppliedView
    let log: Logger

    func run() async throws {
        await cancelWhenGracefulShutdown {
            for await view in mirror.changes() {
                volfiles.update(view)
                if view.freshness == .current { topologies.viewIsCurrent() }
                notifyClients(clients.outdated(volfiles))
                snapshots.notify()
                applied.record(view)
            }
        }
    }

    private func notifyClients(_ connections: [RPCConnection]) {
        for connection in connections {
            log.info("volfile changed", metadata: ["client": "\(connection.peer)"])
            connection.callBack(
                program: Programs.callback, version: Programs.Callback.version,
                procedure: Programs.Callback.fetchSpec)
        }
    }
}

/// Serves requests from gd2-rest.
private struct PmapGateway: Gd2_Pmap_V1_Pmap.SimpleServiceProtocol {
    let clients: ClientRegistry

    func listClients(
        request: Gd2_Pmap_V1_ListClientsRequest, context: ServerContext
    ) async throws -> Gd2_Pmap_V1_ListClientsReply {
        let caller = context.localCaller
        guard !caller.programs.isDisjoint(with: ["gd2-rest", "gd2-store", CallerTable.admin]) else {
            throw GD2Error(
                .notAllowed,
                "\(caller.programs.sorted().joined(separator: ", ")) is not allowed to list clients"
            )
        }
        let found = clients.list(volume: request.volume)
        return .with { reply in
            reply.clients = found.map { client in
                .with {
                    $0.address = client.address
                    $0.volfileID = client.volfileID
                    $0.trusted = client.isTrusted
                    $0.opVersion = UInt32(clamping: client.opVersion)
                }
            }
        }
    }
}
