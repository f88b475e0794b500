import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// The credentials of the core and of all features.
struct CredentialInventory: Sendable {
    struct Listing: Sendable {
        var credentials: [Credential] = []
        var errors: [GD2Error] = []
    }

    let core: FeatureCore
    let ledger: LedgerCopy
    /// The sources that only read the store.
    let stored: [any Credentials]

    init(core: FeatureCore, events: EventLog, ledger: LedgerCopy) {
        let cluster = core.cluster
        let builtIn: [any Credentials] = [
            RESTSecret(cluster: cluster, ledger: ledger),
            UserTokenCredentials(local: cluster.local), ReceiverCredentials(events: events),
            HTTPSCredentials(cluster: cluster), VolumeSecretCredentials(cluster: cluster),
            NetworkCredentials(changes: CertificateChanges(cluster: cluster, bricks: core.nodes)),
        ]
        self.core = core
        self.ledger = ledger
        stored = builtIn + core.features.compactMap { $0.credentials }
    }

    var local: LocalStore { core.cluster.local }

    /// Adds gd2-store's credentials, whose expiry ``Diagnosis`` checks.
    var all: [any Credentials] {
        let more: [any Credentials] = [
            ClusterCACredentials(local: local), JoinTokenCredentials(local: local),
            NodeCertificateCredentials(local: local),
        ]
        return stored + more
    }

    /// True on the few nodes that act for the whole cluster.
    var isWatcher: Bool {
        let state = core.cluster.reader.current
        guard let own = state.identity?.peer else { return false }
        return core.alivePeers.filter { state.peers[$0]?.isWitness == false }.sorted()
            .prefix(Limits.credentialWatchers).contains(own)
    }

    func list(_ sources: [any Credentials], within limit: Duration = Limits.callTimeout) async
        -> Listing
    {
        let parts: [Listing] = await sources.gather { [await list(one: $0, within: limit)] }
        return Listing(
            credentials: parts.flatMap { $0.credentials }.sorted { $0.name < $1.name },
            errors: parts.flatMap { $0.errors }.sorted { $0.message < $1.message })
    }

    /// Reads only the source of that kind, so that a failure of another does not block a change.
    func find(_ name: String) async throws -> (credential: Credential, source: any Credentials) {
        let kind = String(name.prefix { $0 != "/" })
        for source in all where source.kinds.contains(kind) {
            let listed = try await source.list(core)
            if let found = listed.first(where: { $0.name == name }) { return (found, source) }
        }
        // The name is not repeated, because it may be the secret itself.
        throw GD2Error(.notFound, "no credential has this name; see glustercli credential list")
    }

    func info() async -> CredentialList {
        let listing = await list(all)
        let (known, now) = (ledger.current, Date.nowMs / 1_000)
        return CredentialList(
            credentials: listing.credentials.map { $0.info(known, at: now) },
            errors: listing.errors.map { $0.message })
    }

    private func list(one source: any Credentials, within limit: Duration) async -> Listing {
        let found: Listing? = await local.answer(within: limit) { () async -> Listing? in
            do throws(GD2Error) {
                return Listing(credentials: try await source.list(core))
            } catch { return Self.failure(of: source, error) }
        }
        return found ?? Self.failure(of: source, GD2Error(.timedOut, "the request timed out"))
    }

    private static func failure(of source: any Credentials, _ error: GD2Error) -> Listing {
        let kinds = source.kinds.joined(separator: ", ")
        return Listing(errors: [GD2Error(error.code, "\(error.message) (\(kinds))")])
    }
}
