import Feature
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// The findings and metrics about credentials.
struct CredentialHealth: Sendable {
    /// Only names the codes that a failed listing may hide.
    static let check = HealthCheck(
        "credentials",
        codes: [
            "CREDENTIAL_EXPIRING", "CREDENTIAL_EXPIRED", "CREDENTIAL_EXPOSED",
            "CREDENTIAL_RESTORED",
        ]
    ) { _ in [] }

    let inventory: CredentialInventory

    private var limit: Duration { max(inventory.local.patient.waits.read, Limits.healthWait) }

    func examine() async -> (findings: [FindingInfo], error: GD2Error?) {
        let ledger = inventory.ledger.current
        let listing = await inventory.list(inventory.stored, within: limit)
        var found = Self.findings(listing.credentials, ledger, at: Date.nowMs / 1_000)
        if let theft = ledger.openTheft {
            found.insert(TheftResponse(inventory: inventory).finding(theft), at: 0)
        }
        return (found, listing.errors.first)
    }

    /// Some sources query the local gd2-brickd, whose outage has its own finding.
    static func gap(_ error: GD2Error, isBrickdDown: Bool) -> Result<[FeatureFinding], GD2Error> {
        guard isBrickdDown, error.code != .internal,
            let name = try? VolumeName(validating: "credentials")
        else { return .failure(error) }
        return .success([FeatureFinding.skipped(name, gap: CheckGap(isClusterWide: true))])
    }

    /// A note, not a warning, because most removed nodes stay with their owner.
    func removalNote() async -> (note: FindingInfo?, error: GD2Error?) {
        let local = inventory.local
        let view = local.mirror.view
        guard view.freshness == .current, let keys = view.identity?.keys,
            let secret = view.values[keys.restTokenSecret],
            !inventory.ledger.current.isRetired(RESTSecret.credential(secret.value))
        else { return (nil, nil) }
        let removed: [KeyValue]? = await local.answer(within: limit) {
            try? await local.store.list(prefix: keys.removedPeers).values
        }
        guard let removed else {
            return (nil, GD2Error(.unavailable, "gd2-store did not list the removed nodes"))
        }
        guard removed.contains(where: { $0.modRevision > secret.modRevision }) else {
            return (nil, nil)
        }
        let note = FindingInfo(
            code: "REMOVED_PEER_HAS_SECRET", severity: "note", kind: "credential",
            name: RESTSecret.kind,
            why: "a removed or replaced machine had the current cluster secret, which grants "
                + "admin access",
            next: "if its disk was stolen, run glustercli credential report-stolen NODE --gone; "
                + "otherwise run",
            command: "glustercli credential replace rest-secret")
        return (note, nil)
    }

    /// Most nodes report only their own certificates, so that the number of series and store
    /// reads doesn't grow with nodes times credentials. gd2-store reports the node's certificate.
    func samples() async -> [MetricSample] {
        guard inventory.local.mirror.view.freshness == .current else { return [] }
        let own: Set<String> = ["https-certificate", "https-client-ca", "brick-certificate"]
        let isWatcher = inventory.isWatcher
        let sources = inventory.all.filter {
            isWatcher ? !($0 is NodeCertificateCredentials) : !own.isDisjoint(with: $0.kinds)
        }
        let node = inventory.core.cluster.reader.current.selfPeer?.name
        let listing = await inventory.list(sources, within: Limits.scrapeWait)
        return listing.credentials.compactMap { (credential: Credential) -> MetricSample? in
            guard let expires = credential.expires, !credential.versions.isEmpty,
                own.contains(credential.kind) ? credential.subject == node : isWatcher
            else { return nil }
            return MetricSample(
                "gd2_credential_expiry_timestamp_seconds", expires, ["credential": credential.name])
        }
    }

    static func findings(_ credentials: [Credential], _ ledger: CredentialLedger, at now: Int64)
        -> [FindingInfo]
    {
        // Nothing can be replaced while a theft is open, so its own finding stands for these.
        let exposed: [FindingInfo] =
            ledger.openTheft != nil ? [] : credentials.compactMap { exposure(of: $0, ledger, now) }
        let expiring: [FindingInfo] = credentials.compactMap { expiry(of: $0, now) }
        return Array(exposed.prefix(Limits.credentialFindingsMax))
            + Array(expiring.prefix(Limits.credentialFindingsMax))
    }

    private static func exposure(
        of credential: Credential, _ ledger: CredentialLedger, _ now: Int64
    ) -> FindingInfo? {
        switch credential.state(ledger, at: now) {
        case .exposed:
            finding(
                code: "CREDENTIAL_EXPOSED", "error", credential,
                "a stolen disk had access to this credential")
        case .restored:
            finding(
                code: "CREDENTIAL_RESTORED", "error", credential,
                "a store restore brought back a replaced or revoked value")
        case .valid, .expiring, .expired, .replacing, .revoked: nil
        }
    }

    private static func expiry(of credential: Credential, _ now: Int64) -> FindingInfo? {
        guard let expires = credential.expires, !credential.isTemporary,
            credential.expiry(at: now) != .valid
        else { return nil }
        let late = credential.isRenewed ? ", and its automatic renewal has failed" : ""
        guard expires > now else {
            // A credential that can be revoked may no longer be in use.
            return finding(
                code: "CREDENTIAL_EXPIRED", credential.revocation == nil ? "error" : "warning",
                credential, "the credential has expired\(late)")
        }
        return finding(
            code: "CREDENTIAL_EXPIRING", "warning", credential,
            "the credential \(Diagnosis.expiry(inSeconds: expires - now))\(late)")
    }

    private static func finding(
        code: String, _ severity: String, _ credential: Credential, _ why: String
    ) -> FindingInfo {
        FindingInfo(
            code: code, severity: severity, kind: "credential", name: credential.name, why: why,
            next: credential.advice, command: credential.replaceCommand)
    }
}
