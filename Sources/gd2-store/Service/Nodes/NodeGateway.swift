import Certificates
import EtcdAPI
import EventLoops
import FoundationEssentials
import GD2Error
import GRPCCore
import GlusterModel
import Logging
import Membership
import StoreAPI
import SwiftProtobuf
import X509

/// Handles requests from other nodes.
struct NodeGateway: Gd2_Node_V1_Node.SimpleServiceProtocol {
    let node: NodeParts
    let etcd: any RaftEngine
    let liveness: Liveness
    /// Whether this node reaches the store directly rather than through another node.
    let answersDirectly: @Sendable () -> Bool
    let joins: Joins
    let acceptance: JoinAcceptance
    let pairing: Pairing
    let exit: ClusterExit
    let bricks: BrickRelay
    let own: OwnReport
    let bounds: ConnectionBounds

    func join(
        request: Gd2_Node_V1_JoinRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_JoinReply {
        try await acceptance.accept(request, from: context.nodeCaller)
    }

    func invite(
        request: Gd2_Node_V1_InviteRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_InviteReply {
        if context.nodeCaller == .prober { try await LeftoverData.checkNone(bricks) }
        let (_, peer) = try await joins.join(
            JoinSecret(request.token), metadata: request.metadata)
        pairing.end()
        // The caller closes its connection once it has the response, and waits for the restart.
        node.restart.skipShutdown { [bounds] in !bounds.hasClients }
        return .with { $0.peerID = peer.description }
    }

    func checkJoin(
        request: Gd2_Node_V1_JoinRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_CheckJoinReply {
        try await acceptance.check(request, from: context.nodeCaller)
        return .with { $0.clusterID = node.state.identity.cluster.description }
    }

    func checkInvite(
        request: Gd2_Node_V1_CheckInviteRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_JoinRequest {
        var reply = try await joins.request()
        if context.nodeCaller == .prober { try await LeftoverData.checkNone(bricks) }
        // Any other caller could use the proof to guess the token offline.
        if context.nodeCaller == .prober, let token = try node.probeToken.read(),
            let root = try node.certificates.ownRoot()
        {
            reply.metadata = token.proof(authority: try CertificateChain.fingerprint(of: root))
        }
        return reply
    }

    func probe(
        request: Gd2_Node_V1_ProbeRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_ProbeReply {
        let isKnown = node.peers.pace.isLarge && answersDirectly()
        return try await reply(to: request, context, asksEtcd: !isKnown)
    }

    func pulse(
        request: Gd2_Node_V1_ProbeRequest, response: RPCWriter<Gd2_Node_V1_ProbeReply>,
        context: ServerContext
    ) async throws {
        for _ in 0..<Limits.heartbeatsPerStream {
            try await Tick.next(every: Limits.probeEvery)
            try await response.write(reply(to: request, context, asksEtcd: !answersDirectly()))
        }
    }

    /// Pass false for `asksEtcd` if this node's etcd is already known to be running.
    private func reply(
        to request: Gd2_Node_V1_ProbeRequest, _ context: ServerContext, asksEtcd: Bool
    ) async throws -> Gd2_Node_V1_ProbeReply {
        let caller = try context.callingPeer
        let identity = node.state.identity
        let record = await node.role.record
        let isDirect = node.configuration.isExternal
        var runs = isDirect ? answersDirectly() : record?.member != nil
        if runs, !isDirect, asksEtcd { runs = await memberRuns() }
        let digest =
            node.state.isExternal ? try node.certificates.nodeAuthorityDigest : record?.digest ?? ""
        if caller.description != request.peerID {
            throw GD2Error(
                .conflict, "node \(request.peerID) presented the certificate of node \(caller)")
        }
        node.claim.called(caller, run: request.run, from: context.remotePeer)
        let found = liveness.found(caller)
        let members = node.peers.members.members
        return .with { reply in
            reply.clusterID = identity.cluster.description
            reply.peerID = identity.peer.description
            reply.epoch = identity.epoch.number
            reply.clockNs = Int64(Date().timeIntervalSince1970 * 1e9)
            reply.version = node.schema.version
            reply.schema = UInt32(node.schema.newest)
            reply.memberID = record?.member ?? 0
            reply.memberRuns = runs
            reply.roleDigest = digest
            reply.externalStore = identity.externalEtcd ?? ""
            reply.externalDirect = isDirect
            reply.current = node.peers.isCurrent
            reply.run = node.claim.run
            reply.memberDiscarded = record?.discarded ?? 0
            if let known = node.peers.peer(caller), !known.hasSetAddresses {
                reply.callerRegistered = known.addresses
            }
            reply.callerProbed = found != nil
            if let found, found.isReachable, let address = found.address {
                reply.callerRun = found.run
                reply.callerAddress = "\(address)"
            }
            reply.inventory = Gd2_Node_V1_KeyInventory(node.authorities.inventory)
            reply.members = members.map { member in
                .with {
                    $0.peerID = member.peer.description
                    $0.memberID = member.id
                    $0.learner = member.isLearner
                }
            }
        }
    }

    private func memberRuns() async -> Bool {
        (try? await etcd.status(within: Limits.probe / 2)) != nil
    }

    func report(
        request: Gd2_Node_V1_ReportRequest, context: ServerContext
    ) async throws -> Gd2_Store_V1_NodeReport {
        _ = try context.callingPeer
        return Gd2_Store_V1_NodeReport(await own.now)
    }

    func prepareMember(
        request: Gd2_Node_V1_PrepareMemberRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_PrepareMemberReply {
        try checkLeader(context)
        let (key, url) = try await node.role.prepare()
        return .with {
            $0.publicKey = key
            $0.peerURL = url
        }
    }

    func runMember(
        request: Gd2_Node_V1_RunMemberRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_RunMemberReply {
        try checkLeader(context)
        if node.state.isExternal {
            try takeAuthority(request)
        } else {
            try await node.role.run(MemberAssignment(request))
        }
        return .init()
    }

    /// Installs the CA from another node. Both nodes connect directly to the external etcd.
    private func takeAuthority(_ request: Gd2_Node_V1_RunMemberRequest) throws {
        guard node.configuration.isExternal else {
            throw GD2Error(
                .conflict, "this node is not configured to connect directly to the external etcd")
        }
        guard node.certificates.nodeAuthority == nil else { return }
        try TextFile.write(node.certificates.path("node-ca.key"), request.nodeAuthorityKey)
        try TextFile.write(node.certificates.path("node-ca.pem"), request.nodeAuthority)
        node.log.notice("CA received from another node")
    }

    func restartMember(
        request: Gd2_Node_V1_RestartMemberRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_RestartMemberReply {
        try checkLeader(context)
        try await node.role.restart(trusting: Set(request.trusted))
        return .init()
    }

    func stopMember(
        request: Gd2_Node_V1_StopMemberRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_StopMemberReply {
        try checkLeader(context)
        if await node.role.record?.member == request.memberID { try await node.role.stop() }
        return .init()
    }

    func leave(
        request: Gd2_Node_V1_LeaveRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_LeaveReply {
        try checkLeader(context)
        try await exit.leave()
        return .init()
    }

    /// Only members may control this node. The check is skipped while the store is unavailable,
    /// because the member list may be stale.
    private func checkLeader(_ context: ServerContext) throws {
        let peer = try context.callingPeer
        guard node.peers.isMember(peer) || !node.peers.isCurrent else {
            throw GD2Error(
                .notAllowed,
                "request denied: node \(peer) is not an etcd member, and only members can "
                    + "manage etcd or remove nodes from the cluster")
        }
    }

    func renew(
        request: Gd2_Node_V1_RenewRequest, context: ServerContext
    ) async throws -> Gd2_Node_V1_RenewReply {
        let peer = try context.callingPeer
        let known = node.peers.peer(peer)
        let certificate = try acceptance.certificate(
            for: peer, publicKey: request.publicKey,
            hosts: Installation.hosts(known?.installation ?? 0) + (known?.addresses ?? []))
        return .with { $0.certificate = certificate }
    }

    func callBrick(
        request: Gd2_Node_V1_CallBrickRequest,
        response: RPCWriter<Gd2_Node_V1_CallBrickReply>, context: ServerContext
    ) async throws {
        _ = try context.callingPeer
        let answer = try await bricks.callOwn(
            request.method, Array(request.message), timeout: .milliseconds(request.timeoutMs))
        try await response.write(.with { $0.message = Data(answer) })
    }
}
