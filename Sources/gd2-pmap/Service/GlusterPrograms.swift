import BrickAPI
import Formats
import GlusterModel
import GlusterRPC
import Networks
import Volgen

/// The RPC programs served to GlusterFS processes (docs/internals/sunrpc.md).
struct GlusterPrograms: Sendable {
    let volfiles: VolfileServer
    let topologies: TopologyConfirmation
    let clients: ClientRegistry
    let ports: PortService
    let refused: RefusedClients
    let snapshots: SnapshotLists
    let cli: CLIProgram

    /// Whether `peer` connected without TLS from a network that requires it.
    private func refuses(_ peer: RPCPeer, from origin: ClientOrigin) -> Bool {
        guard origin.isMissingTLS, let network = origin.network else { return false }
        refused.note(
            peer,
            "network \(network) requires TLS; "
                + "create a client certificate with glustercli certificate create")
        return true
    }

    var dispatcher: RPCDispatcher {
        let served = [handshake, portmap, cli.program]
        let standIn = GlusterdStandIn(volfiles: volfiles)
        return RPCDispatcher(programs: served + standIn.programs + [dump(of: served, standIn)])
    }

    private var handshake: RPCProgram {
        let (volfiles, clients, topologies) = (volfiles, clients, topologies)
        let answer = { @Sendable (request: GetSpecRequest, connection: RPCConnection) in
            let peer = connection.peer
            if let origin = volfiles.originIfTLSIsUsed(of: peer), refuses(peer, from: origin) {
                return GetSpecReply.failed(.notPermitted).bytes
            }
            if let limit = volfiles.limit(on: request.key, for: connection.peer) {
                refused.note(connection.peer, limit)
                return GetSpecReply.failed(.notPermitted).bytes
            }
            clients.requested(request, by: connection)
            return volfiles.reply(to: request, from: connection.peer) { rendered in
                clients.fetched(request, rendered, by: connection)
            }
        }
        return RPCProgram(
            Programs.handshake, version: Programs.Handshake.version, name: "GlusterFS Handshake",
            procedures: [
                RPCProcedure(Programs.Handshake.getSpec, "GETSPEC") { call in
                    let request = try GetSpecRequest(from: &call.arguments)
                    guard topologies.allow(request.key) else { return .later }
                    return .reply(answer(request, call.connection))
                } later: { call in
                    let request = try GetSpecRequest(from: &call.arguments)
                    guard
                        await topologies.confirm(
                            request.key, isLocal: call.connection.peer.isTrusted)
                    else {
                        clients.requested(request, by: call.connection)
                        return GetSpecReply.failed(.tryAgain).bytes
                    }
                    return answer(request, call.connection)
                },
                RPCProcedure(
                    Programs.Handshake.eventNotify, "EVENT_NOTIFY",
                    later: { call in
                        let event = try EventNotification(from: &call.arguments)
                        guard call.connection.peer.isTrusted else {
                            return EventNotification.reply()
                        }
                        let requests = BrickdRequests(volfiles: volfiles, clients: clients)
                        if event.event == EventNotification.secretBlockers {
                            return requests.secretBlockers(event.values)
                        }
                        if let result = await requests.result(of: event) {
                            return EventNotification.reply(result)
                        }
                        await ports.pass(on: event)
                        return EventNotification.reply()
                    }),
                RPCProcedure(
                    Programs.Handshake.getSnapshotInfo, "GET_SNAPSHOT_INFO",
                    now: { call in
                        snapshots.reply(
                            for: try VolumeInfoRequest(from: &call.arguments).volume,
                            to: call.connection)
                    }),
                RPCProcedure(
                    Programs.Handshake.getVolumeInfo, "GET_VOLUME_INFO",
                    now: { call in
                        let request = try VolumeInfoRequest(from: &call.arguments)
                        let id = volfiles.volumeID(named: request.volume)
                        return VolumeInfoRequest.reply(id: id?.description)
                    }),
            ])
    }

    private var portmap: RPCProgram {
        let ports = ports
        /// Returns gd2-brickd's name for the requested port, or nil if the client is rejected.
        let requestedName = { @Sendable (call: inout RPCCall) throws -> String? in
            let brick = try PortmapMessage.portByBrick(&call.arguments)
            let peer = call.connection.peer
            guard let origin = volfiles.originIfTLSIsUsed(of: peer) else { return brick }
            if refuses(peer, from: origin) { return nil }
            return origin.encrypts ? PortEntry.encrypted(brick) : brick
        }
        let reply = { @Sendable (port: Int?, name: String?, connection: RPCConnection) in
            // The brick is running, but was started before TLS was enabled for a network.
            if port == nil, let brick = name.flatMap(PortEntry.brick(ofEncrypted:)),
                case .port(.some) = ports.known(brick)
            {
                refused.note(
                    connection.peer,
                    "brick \(brick) has no TLS port because it was started before TLS was "
                        + "enabled; to restart this node's bricks, run glustercli peer "
                        + "maintenance enter NODE, then glustercli peer maintenance exit NODE")
            }
            return PortmapMessage.portReply(port)
        }
        return RPCProgram(
            Programs.portmap, version: Programs.Portmap.version, name: "Gluster Portmap",
            procedures: [
                RPCProcedure(Programs.Portmap.portByBrick, "PORTBYBRICK") { call in
                    guard let name = try requestedName(&call) else {
                        return .reply(PortmapMessage.portReply(nil))
                    }
                    switch ports.known(name) {
                    case .port(let port): return .reply(reply(port, name, call.connection))
                    case .unknownYet: return .later
                    }
                } later: { call in
                    let name = try requestedName(&call)
                    let port = name == nil ? nil : try await ports.port(of: name ?? "")
                    return reply(port, name, call.connection)
                },
                // Any TCP client can claim to be a brick, so SIGNIN over TCP has no effect. It
                // still gets a response, because otherwise a brick's start would stall.
                RPCProcedure(
                    Programs.Portmap.signIn, "SIGNIN",
                    later: { call in
                        let (name, port) = try PortmapMessage.signIn(&call.arguments)
                        if let pid = call.connection.peer.pid, call.connection.peer.isTrusted {
                            await ports.signIn(
                                name, port: port, pid: pid, connection: call.connection.id)
                        }
                        return PortmapMessage.signed
                    }),
                RPCProcedure(
                    Programs.Portmap.signOut, "SIGNOUT",
                    later: { call in
                        let (name, port) = try PortmapMessage.signIn(&call.arguments)
                        if let pid = call.connection.peer.pid, call.connection.peer.isTrusted {
                            clients.signedOut(name, by: call.connection)
                            await ports.signOut(
                                name, port: port, pid: pid, connection: call.connection.id)
                        }
                        return PortmapMessage.signed
                    }),
            ])
    }

    /// A client hangs if the DUMP response does not list the portmap program.
    private func dump(of served: [RPCProgram], _ standIn: GlusterdStandIn) -> RPCProgram {
        func reply(_ programs: [RPCProgram]) -> [UInt8] {
            let list = programs.map { (name: $0.name, number: $0.number, version: $0.version) }
            return DumpMessage.reply(
                programs: list + [("GF-DUMP", Programs.dump, Programs.Dump.version)])
        }
        let (usual, forPeers) = (reply(served), reply(served + [standIn.handshake]))
        return RPCProgram(
            Programs.dump, version: Programs.Dump.version, name: "GF-DUMP",
            procedures: [
                RPCProcedure(
                    Programs.Dump.dump, "DUMP",
                    now: { standIn.messages(for: $0.connection.peer) == nil ? usual : forPeers }),
                RPCProcedure(Programs.Dump.ping, "PING", now: { _ in DumpMessage.pingReply }),
            ])
    }
}
