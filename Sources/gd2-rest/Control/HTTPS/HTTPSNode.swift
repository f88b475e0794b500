import Certificates
import FoundationEssentials
import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema
import X509

/// Issues this node's HTTPS certificate, and keeps the CA and the node's report in the store.
package struct HTTPSNode: Sendable {
    /// A certificate chain and its key, as PEM.
    package struct Identity: Sendable, CustomStringConvertible {
        package let chain: String
        package let key: String
        package let report: HTTPSReport

        package var description: String { report.certificate.fingerprint }
    }

    let store: any KeyValueStore
    let mirror: StoreMirror
    let gates: FeatureGates
    let files: HTTPSFiles

    /// Returns the certificate to serve. Works without the store. Unless `renews` is set, any
    /// existing certificate is returned, so that a full disk cannot keep gd2-rest from starting.
    package func identity(extraHosts: [String], renews: Bool) throws -> Identity {
        let view = mirror.view
        let authority = newestAuthority(in: view)
        var peer: Peer?
        var retired: String?
        if let own = view.identity {
            if let stored = view.values[own.keys.peer(own.peer)] {
                peer = try? RecordCoding.decode(Peer.self, from: stored.value)
            }
            if let known = HTTPSRecords(view: view).report(of: own.peer), known.isRetired {
                retired = known.certificate.fingerprint
            }
        }
        let hosts = HTTPSFiles.hosts(
            of: peer, hostName: ProcessInfo.processInfo.hostName, extra: extraHosts)
        let spec = HTTPSFiles.Spec(authority: authority, hosts: hosts, retired: retired)
        // Without the node's record, a new certificate would omit its addresses.
        let existing: KeyPair? = renews && peer != nil ? nil : files.pair
        let pair = try existing ?? files.prepare(spec, now: Date())
        let summary = HTTPSReport.Summary(
            fingerprint: try CertificateChain.fingerprint(of: pair.certificate),
            expires: Int64(pair.certificate.notValidAfter.timeIntervalSince1970))
        var report = HTTPSReport(summary, isConfigured: false)
        var chain = try CertificateBundle.text([pair.certificate])
        if HTTPSFiles.isPinned(pair) {
            report.pinned = chain
        } else if let overlap = authority?.overlap {
            chain += overlap.certificate
        }
        return Identity(chain: chain, key: try pair.keyPEM, report: report)
    }

    /// Writes the CA if the store has none or an older one, and otherwise the report. Call this
    /// again after each ``watch(_:)`` notification, which also follows a write that lost a race.
    package func publish(_ report: HTTPSReport) async throws {
        let view = mirror.view
        guard view.freshness == .current, let own = view.identity,
            gates.isOpen(.httpsCA, at: view.values[own.keys.schemaVersion])
        else { return }
        let (keys, records) = (own.keys, HTTPSRecords(view: view))
        guard let authority = try newestAuthority(in: view) ?? records.authority() else {
            let first = try HTTPSAuthority(cluster: own.cluster, now: Date())
            return try await write(first, at: keys.httpsAuthority, view)
        }
        guard authority == (try? records.authority()) else {
            return try await write(authority, at: keys.httpsAuthority, view)
        }
        try files.save(authority)
        let known = records.report(of: own.peer)
        var report = report
        report.isRetired = known?.isRetired == true && known?.certificate == report.certificate
        guard report != known else { return }
        let key = keys.httpsReport(of: own.peer)
        let removed: [String] = view.values.below(keys.httpsReports).map { $0.key }.filter {
            let id = String($0.dropFirst(keys.httpsReports.count))
            return $0 != key && view.values[keys.peers + id] == nil
        }
        try await write(report, at: key, view, deleting: removed)
    }

    /// Calls `notify` whenever a record changes that the certificate or the report depends on.
    package func watch(_ notify: @Sendable () -> Void) async {
        var seen: [KeyValue?] = []
        for await view in mirror.changes() {
            guard view.freshness == .current, let own = view.identity else {
                seen = []
                continue
            }
            let keys = own.keys
            let watched: [String] = [
                keys.httpsAuthority, keys.httpsReport(of: own.peer), keys.peer(own.peer),
                keys.schemaVersion,
            ]
            let values: [KeyValue?] = watched.map { view.values[$0] }
            if values != seen { notify() }
            seen = values
        }
    }

    /// A restored store may have no CA, or one that was replaced because its key was stolen.
    private func newestAuthority(in view: MirrorView) -> HTTPSAuthority? {
        let stored = try? HTTPSRecords(view: view).authority()
        guard let copy = files.authority, copy.cluster == view.identity?.cluster ?? copy.cluster
        else { return stored }
        guard let stored, !copy.outranks(stored) else { return copy }
        return stored
    }

    private func write(
        _ record: some Encodable, at key: String, _ view: MirrorView, deleting stale: [String] = []
    ) async throws {
        var writes: [StoreAPI.Operation] = [.put(key: key, value: try RecordCoding.encode(record))]
        for old in stale.prefix(Limits.preparedWithCommit) { writes.append(.delete(key: old)) }
        _ = try await store.txn(
            if: [.modRevision(key: key, equals: view.values[key]?.modRevision ?? 0)], then: writes)
    }
}
