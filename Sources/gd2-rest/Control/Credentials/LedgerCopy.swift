import EventLoops
import GD2Error
import GlusterModel
import HostSystem
import Logging
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization

/// This node's copy of the ``CredentialLedger``, which a store restore does not roll back.
package final class LedgerCopy: Service {
    private struct Saved: Hashable, Sendable, Codable {
        var cluster: ClusterID?
        var ledger = CredentialLedger()
    }

    private struct State {
        var saved: Saved
        /// The store's record at the last merge.
        var merged: [UInt8]?
        var isAhead = false
    }

    private let file: String
    private let mirror: StoreMirror
    private let log: Logger
    private let state: Mutex<State>

    init(file: String, mirror: StoreMirror, log: Logger) {
        var saved = Saved()
        do {
            if let bytes = try DurableFile.read(file, atMost: Limits.ledgerBytes) {
                saved = try RecordCoding.decode(Saved.self, from: bytes)
            }
        } catch {
            log.warning("cannot read the credential ledger", metadata: ["error": "\(error)"])
        }
        self.file = file
        self.mirror = mirror
        self.log = log
        state = Mutex(State(saved: saved))
    }

    var current: CredentialLedger { refresh().saved.ledger }

    /// True if the store has lost entries.
    var isAheadOfStore: Bool { refresh().isAhead }

    /// Returns nil if the secret has not been loaded yet. Throws if it is revoked.
    package func restSecret() throws -> [UInt8]? {
        guard let secret = RESTSecret.value(in: mirror.view) else { return nil }
        guard !current.isRetired(RESTSecret.credential(secret)) else {
            throw GD2Error(
                .unauthenticated,
                "the cluster secret was revoked; use a user's token, or run glustercli credential "
                    + "replace rest-secret on a node")
        }
        return secret
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            var written = CredentialLedger()
            var hasFailed = false
            for await _ in self.mirror.changes() {
                let ledger = self.current
                guard ledger != written else { continue }
                do {
                    try await offEventLoops { try self.save() }
                    written = ledger
                    hasFailed = false
                } catch {
                    if hasFailed { continue }
                    hasFailed = true
                    self.log.warning(
                        "cannot save the credential ledger", metadata: ["error": "\(error)"])
                }
            }
        }
    }

    func save() throws {
        try DurableFile.replace(file, with: RecordCoding.encode(refresh().saved))
    }

    private func refresh() -> State {
        state.withLock { (state: inout State) -> State in
            // Read under the lock, because an outdated view would look like a restore.
            let view = mirror.view
            guard let identity = view.identity else { return state }
            if state.saved.cluster != identity.cluster {
                state = State(saved: Saved(cluster: identity.cluster))
            }
            let bytes = view.values[CredentialLedger.key(identity.keys)]?.value ?? []
            guard bytes != state.merged else { return state }
            let stored =
                (try? RecordCoding.decode(CredentialLedger.self, from: bytes)) ?? CredentialLedger()
            state.merged = bytes
            state.saved.ledger.merge(stored)
            state.isAhead = state.saved.ledger != stored
            return state
        }
    }
}

extension LocalStore {
    /// Writes `operations` only if `change` changes the ledger.
    func updateLedger(
        adding operations: [StoreAPI.Operation] = [], _ change: (inout CredentialLedger) -> Void
    ) async throws {
        let more = { (_: CredentialLedger?, _: CredentialLedger?) in operations }
        try await update(at: CredentialLedger.key, adding: more) {
            (old: CredentialLedger?) -> CredentialLedger? in
            var ledger = old ?? CredentialLedger()
            change(&ledger)
            return ledger
        }
    }
}
