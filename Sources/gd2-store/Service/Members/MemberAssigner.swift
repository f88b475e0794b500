import Certificates
import EtcdAPI
import FoundationEssentials
import GlusterModel
import Logging
import Membership
import StoreAPI
import SwiftASN1
import SwiftProtobuf
import Synchronization
import X509

/// Runs on the leader's node and sends each node its member assignment.
final class MemberAssigner: Sendable {
    private let node: NodeParts
    private let engine: any RaftEngine
    private let liveness: Liveness
    private let holders: KeyHolders
    /// The last invalid URL that was logged for each peer.
    private let rejected = Mutex<[PeerID: String]>([:])

    init(node: NodeParts, engine: any RaftEngine, liveness: Liveness, holders: KeyHolders) {
        self.node = node
        self.engine = engine
        self.liveness = liveness
        self.holders = holders
    }

    /// Assigns members to nodes, and stops members that were removed. Returns true if a node was
    /// updated, in which case the next step must wait for the change to take effect.
    func converge(
        _ members: [Membership.Member], _ listed: [Etcdserverpb_Member]
    ) async throws -> Bool {
        var didNotify = false
        let invalid = listed.filter { $0.peerUrls.contains { PeerPort(memberURL: $0) == nil } }
            .map(\.id)
        for member in members {
            guard let peer = member.peer, let known = node.peers.peer(peer) else { continue }
            // Read once, because another machine may have just taken over this peer ID.
            let seen = liveness.of(peer)
            let isOwn = peer == node.own
            guard isOwn || seen.isReachable && member.mayRun(where: seen.member),
                !member.isAbandoned
            else { continue }
            // A new member cannot start while the URL of another member is invalid.
            guard member.isStarted || invalid.allSatisfy({ $0 == member.id }) else { continue }
            let has =
                isOwn
                ? await running(peer) : (member: seen.member, digest: seen.roleDigest)
            let times = times(of: member, running: has.digest, among: members)
            let url = listed.first { $0.id == member.id }?.peerUrls.first
            let move = Self.move(from: url, to: node.peers.backAddress(of: peer))
            let digest = try digest(of: member, hosts(known, url), times) + move
            if has == (member.id, digest), !invalid.contains(member.id), try hasNextKeys(peer) {
                continue
            }
            do {
                try await assign(member, known, times, digest, listed)
                didNotify = true
            } catch StoreServiceError.invalidMemberURL(_, let url) {
                // The member keeps its current URL, and the other members are not blocked.
                guard rejected.withLock({ $0.updateValue(url, forKey: peer) }) != url else {
                    continue
                }
                node.log.warning(
                    "invalid member URL ignored",
                    metadata: ["peer": "\(known.name)", "url": "\(url)"])
            }
        }
        let running = Set(members.compactMap(\.peer))
        for (peer, seen) in liveness.all
        where seen.isReachable && seen.member != 0 && !running.contains(peer) {
            guard let known = node.peers.peer(peer) else { continue }
            try await node.nodes.stopMember(seen.member, on: known)
            didNotify = true
        }
        return didNotify
    }

    // MARK: Current assignments

    /// Returns the member that a node runs and the digest of its assignment.
    private func running(_ peer: PeerID) async -> (member: UInt64, digest: String) {
        guard peer == node.own else {
            let seen = liveness.of(peer)
            return (seen.member, seen.roleDigest)
        }
        let record = await node.role.record
        return (record?.member ?? 0, record?.digest ?? "")
    }

    private func times(
        of member: Membership.Member, running digest: String, among members: [Membership.Member]
    ) -> RaftTimes {
        RaftTimes.of(
            member, running: RoleDigest.times(of: digest), among: members,
            peers: node.peers.peers.count)
    }

    /// Whether a single member is about to restart with multi-member Raft timeouts.
    func takesUsualTimes(_ members: [Membership.Member]) async -> Bool {
        for member in members {
            guard let peer = member.peer else { continue }
            let digest = await running(peer).digest
            if RoleDigest.times(of: digest) == .alone,
                times(of: member, running: digest, among: members) == .several
            {
                return true
            }
        }
        return false
    }

    /// Whether a member has the keys of the next CAs. Returns true if that is unknown.
    private func hasNextKeys(_ peer: PeerID) throws -> Bool {
        guard peer != node.own, let has = liveness.of(peer).inventory else { return true }
        let next = try ClusterCertificates.authorityNames.compactMap {
            try node.certificates.nextAuthority($0).map {
                try CertificateChain.fingerprint(of: $0.certificate)
            }
        }
        return has.keys.union(has.nextKeys).isSuperset(of: next)
    }

    /// The assignment is sent again when this digest changes.
    private func digest(
        of member: Membership.Member, _ hosts: [String], _ times: RaftTimes
    ) throws -> String {
        guard let authority = node.certificates.memberAuthority else {
            throw StoreServiceError.noAuthority
        }
        let fingerprint = try CertificateChain.fingerprint(of: authority.certificate)
        let hosts = hosts.sorted().joined(separator: ",")
        let next = try node.certificates.nextAuthority("peer-ca").map {
            try "/next " + CertificateChain.fingerprint(of: $0.certificate).prefix(16)
        }
        return "\(String(member.id, radix: 16))/\(times)/\(fingerprint.prefix(16))/\(hosts)"
            + (next ?? "")
    }

    /// The part of the digest that shows a URL outside the server network. The list of hosts has
    /// both addresses, so it does not change if they trade places when a node is renumbered.
    private static func move(from url: String?, to back: String?) -> String {
        guard let back, url.flatMap({ PeerPort(memberURL: $0)?.host }) != back else { return "" }
        return "/to \(back)"
    }

    private func hosts(_ peer: Peer, _ url: String?) -> [String] {
        let hosts = Self.hosts(peer, url)
        guard let back = node.peers.backAddress(of: peer.id), !hosts.contains(back) else {
            return hosts
        }
        return hosts + [back]
    }

    /// Returns the names for a member's certificate. etcd checks them against the host in the
    /// member's URL and against its source address (client/pkg/transport/listener_tls.go).
    static func hosts(_ peer: Peer, _ url: String?) -> [String] {
        let dialled = url.flatMap { PeerPort(memberURL: $0)?.host }
        guard let dialled, !peer.addresses.contains(dialled) else { return peer.addresses }
        return peer.addresses + [dialled]
    }

    // MARK: Sending assignments

    /// Returns the peer's new key and its URL. etcd 3.4 does not validate the URL of a member
    /// update, and an invalid one crashes all other members (see `MemberURLRepair`).
    func prepare(_ peer: Peer) async throws -> (publicKey: String, url: String) {
        let prepared =
            peer.id == node.own
            ? try await node.role.prepare() : try await node.nodes.prepareMember(on: peer)
        guard PeerPort(memberURL: prepared.url) != nil else {
            throw StoreServiceError.invalidMemberURL(peer: peer.name, url: prepared.url)
        }
        return prepared
    }

    private func assign(
        _ member: Membership.Member, _ peer: Peer, _ times: RaftTimes, _ digest: String,
        _ listed: [Etcdserverpb_Member]
    ) async throws {
        try await holders.give(to: peer.id)
        // Read the next CAs first. If they are already gone, they have become the current CAs.
        let next = try node.certificates.nextTexts
        guard let authority = node.certificates.memberAuthority,
            let nodeAuthority = node.certificates.nodeAuthority
        else { throw StoreServiceError.noAuthority }
        let prepared = try await prepare(peer)
        if let known = listed.first(where: { $0.id == member.id }), known.peerUrls != [prepared.url]
        {
            // Before 3.5.31 and 3.6.12 the change makes etcd list a learner as a voter (its pull
            // requests 21736 and 21737). A new learner takes its place.
            guard !known.isLearner else {
                node.log.notice(
                    "member removed",
                    metadata: ["peer": "\(peer.name)", "reason": "address changed"])
                return try await engine.remove(member.id)
            }
            // A learner has no name until it starts, and would keep dialling the old URL.
            for waiting in listed where waiting.isLearner && waiting.name.isEmpty {
                try await engine.remove(waiting.id)
            }
            try await engine.setURL(prepared.url, of: member.id)
        }
        let certificate = try authority.issue(
            to: Certificate.PublicKey(pemEncoded: prepared.publicKey),
            commonName: peer.id.description,
            hosts: hosts(peer, prepared.url) + ["localhost", "127.0.0.1"],
            now: Date())
        let request = try Gd2_Node_V1_RunMemberRequest.with {
            $0.memberID = member.id
            $0.initialCluster = initialCluster(listed, adding: (member.id, peer.id, prepared.url))
            $0.certificate = try certificate.serializeAsPEM().pemString
            $0.authority = TextFile.read(node.certificates.path("peer-ca.pem")) ?? ""
            $0.authorityKey = try authority.keyPEM
            $0.nodeAuthority = TextFile.read(node.certificates.path("node-ca.pem")) ?? ""
            $0.nodeAuthorityKey = try nodeAuthority.keyPEM
            $0.roleDigest = digest
            $0.clusterToken = node.state.identity.cluster.description
            $0.alone = times == .alone
            $0.started = member.isStarted
            ($0.nextAuthority, $0.nextAuthorityKey) = next.member
            ($0.nextNodeAuthority, $0.nextNodeAuthorityKey) = next.node
        }
        if peer.id == node.own {
            try await node.role.run(MemberAssignment(request))
        } else {
            try await node.nodes.runMember(on: peer, request)
            liveness.memberBegins(peer.id)
        }
        node.log.notice(
            "member assigned",
            metadata: ["peer": "\(peer.name)", "member": "\(String(member.id, radix: 16))"])
    }

    private func initialCluster(
        _ listed: [Etcdserverpb_Member], adding own: (id: UInt64, peer: PeerID, url: String)
    ) -> [String] {
        listed.map { member in
            member.id == own.id
                ? "\(own.peer)=\(own.url)"
                : "\(member.name)=\(member.peerUrls.first ?? "")"
        }.filter { !$0.hasPrefix("=") }
    }
}
