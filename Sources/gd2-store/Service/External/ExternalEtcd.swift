import EtcdAPI
import FoundationEssentials
import GRPCCore
import GlusterModel
import Logging
import StoreAPI
import SwiftProtobuf
import Synchronization

/// An externally managed etcd that holds this cluster's store.
struct ExternalEtcd: Sendable {
    let endpoints: [ExternalEndpoint]
    private let state: StoreState
    private let role: MemberRole
    private let stateDirectory: String
    private let log: Logger

    /// Returns nil if no external etcd is configured. Throws if a configured TLS file is unusable.
    init?(
        _ configuration: StoreConfiguration, state: StoreState, role: MemberRole, log: Logger
    ) throws {
        guard configuration.isExternal else { return nil }
        let tls = try EndpointTLS(configuration)
        endpoints = try configuration.endpointURLs.map { try ExternalEndpoint($0, tls) }
        self.state = state
        self.role = role
        stateDirectory = configuration.stateDirectory
        self.log = log
    }

    func refresh() async {
        let key = state.identity.store.keys.epoch
        await withDiscardingTaskGroup { group in
            for endpoint in endpoints {
                group.addTask {
                    guard let reply = await endpoint.probe(reading: key) else { return }
                    await admit(endpoint, reply)
                }
            }
        }
    }

    /// Opens or closes an endpoint's gate, based on the `cluster/epoch` value that it returned.
    private func admit(
        _ endpoint: ExternalEndpoint, _ reply: Etcdserverpb_RangeResponse
    ) async {
        let identity = state.identity
        let known = Admission.Node(
            cluster: identity.cluster, epoch: identity.epoch, etcd: identity.externalEtcd,
            hasOwnData: await role.record?.member != nil, hasJoined: identity.hasJoined,
            stateDirectory: stateDirectory)
        let stored = reply.kvs.first.flatMap { value in
            try? RecordCoding.decode(StoredEpoch.self, from: Array(value.value)).epoch
        }
        let found = Admission.Found(
            etcd: String(reply.header.clusterID, radix: 16), epoch: stored)
        switch Admission.of(found, for: known) {
        case .admitted, .founding: endpoint.gate.reason = nil
        case .taken:
            if await take(found) { endpoint.gate.reason = nil }
        case .refused(let reason):
            if !endpoint.refuse(reason) {
                log.error(
                    "external etcd rejected",
                    metadata: ["endpoint": "\(endpoint.url)", "error": "\(reason)"])
            }
        }
    }

    /// Records that the cluster is stored in this etcd. The record persists across restarts.
    private func take(_ found: Admission.Found) async -> Bool {
        do {
            var identity = state.identity
            identity.externalEtcd = found.etcd
            identity.epoch = max(identity.epoch, found.epoch ?? identity.epoch)
            try identity.save(directory: stateDirectory)
            state.identity = identity
            try await role.becomeExternal()
        } catch {
            log.error("failed to switch to the external etcd", metadata: ["error": "\(error)"])
            return false
        }
        log.notice("using the external etcd as the store", metadata: ["etcd": "\(found.etcd)"])
        return true
    }

    // MARK: Status

    /// Why the store is not accepting changes.
    var problem: String {
        let places = endpoints.map(\.url.description).joined(separator: ", ")
        let problems = endpoints.map { ($0.url, $0.problem) }
        // Report a cause only once if all endpoints share it.
        let isSame = Set(problems.map(\.1)).count == 1
        let causes = problems.prefix(isSame ? 1 : problems.count).compactMap { url, problem in
            problem.map { isSame ? $0 : "\(url): \($0)" }
        }
        let answers = endpoints.contains { $0.last.status != nil }
        let isRefused = endpoints.contains { $0.last.isRefused }
        let what = !answers ? "is unreachable" : isRefused ? "cannot be used" : "has no quorum"
        return "the external etcd at \(places) \(what)"
            + (causes.isEmpty ? "" : ": " + causes.joined(separator: "; "))
    }

    var report: ExternalStore {
        ExternalStore(
            etcdCluster: state.identity.externalEtcd ?? "",
            endpoints: endpoints.map { endpoint in
                let status = endpoint.last.status
                return ExternalStore.Endpoint(
                    url: endpoint.url.description, isHealthy: endpoint.problem == nil,
                    isLeader: status.map { $0.leader == $0.header.memberID } ?? false,
                    version: status?.version ?? "",
                    databaseBytes: UInt64(max(0, status?.dbSize ?? 0)),
                    message: endpoint.problem ?? "")
            })
    }
}
