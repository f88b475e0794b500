import FoundationEssentials
import GD2Error
import GRPCCore
import GlusterModel
import HelperProgram
import LocalGRPC
import StoreAPI
import Synchronization

/// One node's part in ``Renumbering``.
final class RenumberedNode: Sendable {
    enum Step: Hashable, Sendable, Codable {
        case report
        /// Adds the revision to the report.
        case readRevision
        /// The addresses are by peer ID.
        case save(addresses: [String: String])
        case recover(isDryRun: Bool)
    }

    struct Report: Sendable, Codable {
        var address: String
        var hasMoved: Bool
        var hasStore: Bool
        var epoch: UInt64
        var voters: [PeerID]
        var revision: Int64?
    }

    static let method = LocalMethod<Step, Report>("gd2.node.v1.Renumbering/Step")

    private let node: NodeParts
    private let addresses: NewAddresses
    private let recovery: Recovery
    private let hasStore: @Sendable () async -> Bool
    /// Stays set after a recovery, until gd2-store restarts.
    private let isBusy = Atomic(false)

    init(
        node: NodeParts, addresses: NewAddresses, recovery: Recovery,
        hasStore: @escaping @Sendable () async -> Bool
    ) {
        self.node = node
        self.addresses = addresses
        self.recovery = recovery
        self.hasStore = hasStore
    }

    /// Only members may control a node. Without the store, the member list may be stale.
    var service: any RegistrableRPCService {
        let peers = node.peers
        return Self.method.service(
            allowing: { try peers.isMember($0.callingPeer) || !peers.isCurrent },
            { try await self.run($0) })
    }

    func run(_ step: Step) async throws -> Report {
        var report = Report(
            address: NodeAddresses.all(configured: node.configuration.ownAddress)[0],
            hasMoved: await node.formerAddress() != nil, hasStore: await hasStore(),
            epoch: node.state.identity.epoch.number,
            voters: node.peers.members.members.filter { !$0.isLearner }.map(\.peer))
        switch step {
        case .report: break
        case .readRevision:
            try lock()
            defer { isBusy.store(false, ordering: .releasing) }
            report.revision = try await revision()
        case .save(let new): try addresses.save(new)
        case .recover(let isDryRun):
            try lock()
            var isRestarting = false
            defer { isBusy.store(isRestarting, ordering: .releasing) }
            _ = try await recovery.recover(snapshot: nil, isDryRun: isDryRun)
            isRestarting = !isDryRun
        }
        return report
    }

    private func lock() throws {
        guard isBusy.exchange(true, ordering: .acquiring) else { return }
        throw GD2Error(.conflict, "another request is renumbering the cluster; try again")
    }

    private struct DatabaseStatus: Decodable { var revision: Int64 }

    /// An etcd that starts without quorum serves no client and locks its database, so this reads a
    /// copy. Returns nil if the node runs no member.
    private func revision() async throws -> Int64? {
        guard let record = await node.role.record, record.member != nil else { return nil }
        let state = node.configuration.stateDirectory
        let (database, copy) = (
            "\(state)/\(record.dataDirectory)/member/snap/db", state + "/db.copy"
        )
        let tool = HelperProgram(
            path: Recovery.restorer(besides: node.configuration.etcdctlBinary),
            environment: ["ETCDCTL_API": "3"], time: Limits.restore,
            outputBytes: Limits.restoreOutputBytes)
        defer { try? FileManager.default.removeItem(atPath: copy) }
        do {
            try Data(contentsOf: URL(filePath: database), options: .alwaysMapped)
                .write(to: URL(filePath: copy))
            let outcome = try await tool.run(
                ["snapshot", "status", copy, "--write-out=json"], errors: .discarded)
            return try JSONDecoder().decode(DatabaseStatus.self, from: Data(outcome.output))
                .revision
        } catch {
            throw GD2Error(
                .unavailable,
                "cannot read a copy of \(database) on \(node.peers.name(of: node.own)): \(error); "
                    + "if the file is lost, run glustercli cluster recover on another voter")
        }
    }
}

extension NodeParts {
    /// The address that the other members have for this node's etcd, if the machine now has a
    /// different one.
    func formerAddress() async -> String? {
        let own = NodeAddresses.all(configured: configuration.ownAddress)
        guard own[0] != "127.0.0.1", let record = await role.record, record.member != nil,
            record.peerURL != configuration.peerURL,
            let host = PeerPort(memberURL: record.peerURL)?.host, !own.contains(host)
        else { return nil }
        return host
    }
}
