import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// The HTTPS CA and each node's certificates, for `glustercli credential`.
struct HTTPSCredentials: Credentials {
    private static let distribute =
        "give the output of glustercli cluster https-ca to all HTTPS clients and plugins"
    private static let finish = "glustercli credential replace https-ca --force"
    private static let reload = Credential.Procedure.command("systemctl reload gd2-rest")

    let cluster: ClusterAccess

    var kinds: [String] { ["https-ca", "https-certificate", "https-client-ca"] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        let records = HTTPSRecords(view: cluster.mirror.view)
        guard let authority = try records.authority() else { return [] }
        var all = [Self.credential(authority)]
        let reports = records.reports(in: cluster.reader.current)
        var holders: [String: Int] = [:]
        for (_, report) in reports { holders[report.certificate.fingerprint, default: 0] += 1 }
        for (peer, report) in reports {
            var served = Self.credential(report, on: peer.name)
            served.isShared = holders[report.certificate.fingerprint] != 1
            all.append(served)
            if let summary = report.clientCA { all.append(Self.clientCA(summary, on: peer.name)) }
        }
        return all
    }

    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        do {
            guard change.credential.subject != nil else {
                return try await replaceAuthority(force: change.force, isDryRun: call == nil)
            }
            return try await retire(change.credential, isDryRun: call == nil)
        } catch {
            throw GD2Error(converting: error)
        }
    }

    private static func credential(_ authority: HTTPSAuthority) -> Credential {
        var found = Credential(
            kind: "https-ca", grants: "the identity of any node toward HTTPS clients",
            versions: [authority.fingerprint], replacement: .builtIn,
            expires: authority.overlap?.expires ?? authority.expires)
        found.elsewhere = distribute
        if let overlap = authority.overlap {
            found.versions.append(overlap.fingerprint)
            found.progress = "clients may still trust the old CA; \(distribute), then run \(finish)"
        }
        return found
    }

    private static func credential(_ report: HTTPSReport, on node: String) -> Credential {
        var found = Credential(
            kind: "https-certificate", subject: node,
            grants: "the identity of \(node) toward HTTPS clients",
            versions: [report.certificate.fingerprint],
            replacement: report.isConfigured ? reload : .builtIn,
            expires: report.certificate.expires)
        found.isRenewed = !report.isConfigured
        if report.isConfigured {
            found.elsewhere = "replace the files in tls-certificate and tls-key on \(node)"
        }
        if report.isRetired { found.progress = "waiting for gd2-rest on \(node)" }
        return found
    }

    private static func clientCA(_ summary: HTTPSReport.Summary, on node: String) -> Credential {
        var found = Credential(
            kind: "https-client-ca", subject: node, grants: "access to \(node) as any user",
            versions: [summary.fingerprint], replacement: reload, expires: summary.expires)
        found.isShared = false
        found.elsewhere = "replace the file in tls-client-ca on \(node)"
        return found
    }

    /// Creates a CA unless an overlap is in progress. `force` ends or skips the overlap.
    private func replaceAuthority(force: Bool, isDryRun: Bool) async throws -> DryRunInfo {
        let key = { (keys: StoreKeys) in keys.httpsAuthority }
        let (old, _) = try await cluster.local.update(at: key, isDryRun: isDryRun) {
            (stored: HTTPSAuthority?) throws -> HTTPSAuthority? in
            guard var next = stored else {
                throw GD2Error(.unavailable, "the cluster has no HTTPS CA yet; try again")
            }
            if next.overlap == nil { next = try next.successor(now: Date()) }
            return force ? next.withoutOverlap(now: Date()) : next
        }
        var plan = DryRunInfo(changes: [])
        let object = "credential/https-ca"
        if old?.overlap == nil {
            plan.changes.append(
                PendingChange(.set, object, "all nodes would switch to a new HTTPS CA"))
            if force { plan.notes.append(Self.distribute) }
        }
        if force {
            plan.changes.append(
                .loss(of: object, "clients that trust only the old HTTPS CA would be locked out"))
        } else {
            plan.notes.append("\(Self.distribute), then run \(Self.finish)")
        }
        return plan
    }

    private func retire(_ credential: Credential, isDryRun: Bool) async throws -> DryRunInfo {
        let reports = HTTPSRecords(view: cluster.mirror.view).reports(in: cluster.reader.current)
        let found = reports.first { credential.versions == [$0.report.certificate.fingerprint] }
        guard let (peer, report) = found else {
            throw GD2Error(.conflict, "\(credential.name) has just changed; try again")
        }
        let key = { (keys: StoreKeys) in keys.httpsReport(of: peer.id) }
        try await cluster.local.update(at: key, isDryRun: isDryRun) {
            (stored: HTTPSReport?) throws -> HTTPSReport? in
            var next = stored
            next?.isRetired = true
            return next
        }
        let object = "credential/\(credential.name)"
        var plan = DryRunInfo(changes: [
            PendingChange(.set, object, "\(peer.name) would get a new HTTPS key and certificate")
        ])
        if report.pinned != nil {
            let text = "clients that trust only the self-signed certificate would be locked out"
            plan.changes.append(.loss(of: object, text))
        }
        plan.notes.append(
            "clients accept the old certificate until it expires; if its key was stolen, run "
                + "glustercli credential replace https-ca")
        return plan
    }
}
