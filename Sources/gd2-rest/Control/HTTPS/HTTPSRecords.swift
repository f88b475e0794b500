import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// Reads the HTTPS CA and the nodes' reports from the mirror, so that no read needs quorum.
struct HTTPSRecords {
    /// How long before a pinned certificate changes doctor reports it.
    private static let noticeSeconds: Int64 = 90 * 86_400

    let view: MirrorView

    /// Nil until the first node has created the CA.
    func authority() throws(GD2Error) -> HTTPSAuthority? {
        guard let key = view.identity?.keys.httpsAuthority, view.values[key] != nil else {
            return nil
        }
        guard let found = record(HTTPSAuthority.self, at: key) else {
            throw GD2Error(.internal, "cannot read the HTTPS CA: the record \(key) is damaged")
        }
        return found
    }

    /// Nil if the report is missing or damaged. Its node then writes it again.
    func report(of peer: PeerID) -> HTTPSReport? {
        guard let keys = view.identity?.keys else { return nil }
        return record(HTTPSReport.self, at: keys.httpsReport(of: peer))
    }

    /// Returns the reports of the current nodes, sorted by name.
    func reports(in state: ClusterState) -> [(peer: Peer, report: HTTPSReport)] {
        var found: [(peer: Peer, report: HTTPSReport)] = []
        for peer in state.peers.values {
            if let stored = report(of: peer.id) { found.append((peer, stored)) }
        }
        return found.sorted { $0.peer.name < $1.peer.name }
    }

    /// Includes the pinned certificates, so that one file works before and after their renewal.
    func trust(in state: ClusterState) throws(GD2Error) -> HTTPSTrustInfo {
        guard let authority = try authority() else {
            throw GD2Error(
                .unavailable,
                "the cluster has no HTTPS CA yet; gd2-rest creates the CA once all nodes are "
                    + "upgraded (see glustercli cluster version)")
        }
        let all = reports(in: state)
        let pinned: [String] = all.compactMap { $0.report.pinned }
        return HTTPSTrustInfo(
            pem: authority.certificate + pinned.joined(), fingerprint: authority.fingerprint,
            expires: authority.expires,
            uncovered: all.filter { $0.report.isConfigured }.map { $0.peer.name })
    }

    /// Announces the first renewal of a pinned certificate. One new file covers all nodes.
    func findings(in state: ClusterState, nowSeconds: Int64) -> [FindingInfo] {
        let pinned = reports(in: state).filter { $0.report.pinned != nil }
        guard let first = pinned.min(by: { $0.report.renewal < $1.report.renewal }),
            first.report.renewal <= nowSeconds + Self.noticeSeconds
        else { return [] }
        let time = Date(timeIntervalSince1970: Double(first.report.renewal)).formatted(.iso8601)
        let name = "https-certificate/\(first.peer.name)".shellWord
        let finding = FindingInfo(
            code: "HTTPS_CERTIFICATE_CHANGES", severity: "warning", kind: "cluster", name: nil,
            why: "\(first.peer.name) replaces its self-signed HTTPS certificate on "
                + "\(time.prefix(10)), which locks out clients that trust only that certificate",
            next: "give the CA file to plugins (ca-file) and scripts (--cacert), then wait or run "
                + "glustercli credential replace \(name). To create the file, run",
            command: "glustercli cluster https-ca >gd2-ca.pem")
        return [finding]
    }

    private func record<Record: Decodable>(_ type: Record.Type, at key: String) -> Record? {
        guard let stored = view.values[key] else { return nil }
        return try? RecordCoding.decode(type, from: stored.value)
    }
}
