import EventLoops
import GD2Error
import GlusterModel
import Logging
import StoreAPI
import StoreSchema

/// This node's shared components, for the types that manage it or other nodes. A type that needs
/// only a few of them should take those directly.
final class NodeParts: Sendable {
    let configuration: StoreConfiguration
    let state: StoreState
    let peers: PeerDirectory
    let certificates: ClusterCertificates
    let authorities: AuthorityReport
    let role: MemberRole
    let schema: SchemaGuard
    let claim: IdentityController
    let nodes: any NodeCalls
    let restart: Restarter
    let probeToken: ProbeTokenFile
    let joinLock = JoinLock()
    let log: Logger

    var own: PeerID { peers.own }

    init(
        configuration: StoreConfiguration, state: StoreState, peers: PeerDirectory,
        certificates: ClusterCertificates, role: MemberRole, schema: SchemaGuard,
        claim: IdentityController, nodes: any NodeCalls, restart: Restarter, log: Logger
    ) {
        self.configuration = configuration
        self.state = state
        self.peers = peers
        self.certificates = certificates
        authorities = AuthorityReport(certificates)
        self.role = role
        self.schema = schema
        self.claim = claim
        self.nodes = nodes
        self.restart = restart
        probeToken = ProbeTokenFile(path: configuration.probeTokenFile, log: log)
        self.log = log
    }

    /// Returns the operations that record an event about `peer`, to include in a transaction. Empty
    /// while the cluster has older programs that would reject events.
    func eventOperations(
        _ name: EventName, _ peer: PeerID, name peerName: String
    ) throws -> [StoreAPI.Operation] {
        try eventOperations(StoredEvent(name, ["peer.id": "\(peer)", "peer.name": peerName]))
    }

    func eventOperations(_ event: StoredEvent) throws -> [StoreAPI.Operation] {
        guard let present = schema.present, present >= FeatureGate.events.schema else { return [] }
        return [
            try state.keys.putting(
                StoredEvents(atMs: ServiceClock.system.unixMs(), events: [event]), by: own)
        ]
    }

    /// Throws if the store is an external etcd. `what` is the action, as in "save a snapshot".
    func refuseExternal(_ what: String) throws(GD2Error) {
        guard state.isExternal else { return }
        let places =
            configuration.isExternal
            ? configuration.etcdEndpoints : peers.members.external?.endpoints ?? []
        throw GD2Error(
            .conflict,
            "cannot \(what): the cluster uses an external etcd "
                + "(\(places.joined(separator: ", "))); "
                + "contact the etcd administrator, or see docs/operators/external-etcd.md")
    }
}
