import FoundationEssentials
import GD2Error
import HTTPTypes
import Hummingbird
import Networks
import RESTAPI

/// Certificates for GlusterFS clients.
struct CertificateRoutes: Sendable {
    private static let path = "/v1/certificates"
    private let changes: CertificateChanges

    init(bricks: NodeBricks, volumes: VolumeChanges) {
        changes = CertificateChanges(bricks: bricks, volumes: volumes)
    }

    var listed: [ListedRoute] { [list, create, revoke, rotate] }

    private var list: ListedRoute {
        .get("CertificateList", Self.path) { _, _ in
            let book = try await changes.book()
            return book.clients.sorted { $0.key < $1.key }.map { name, certificates in
                let end = Date(timeIntervalSince1970: Double(certificates.last?.endSeconds ?? 0))
                return CertifiedClient(
                    name: name, expires: end.formatted(.iso8601), outdated: book.isOutdated(name))
            }
        }
    }

    private var create: ListedRoute {
        ListedRoute(
            name: "CertificateCreate", method: .post, path: Self.path,
            request: CertificateReq.self, response: CertificateInfo.self, success: [201]
        ) { request, _ in
            let name = try Self.name(await request.value(CertificateReq.self))
            return try Response.json(await changes.issue(to: name), status: .created)
        }.planned { request, _ in
            let name = try Self.name(await request.value(CertificateReq.self))
            try await changes.book(of: name).checkRoom(for: name)
            let text = "a certificate for the client \(name) would be made"
            return DryRunInfo(changes: [PendingChange(.create, "certificate/\(name)", text)])
        }
    }

    private var revoke: ListedRoute {
        ListedRoute(
            name: "CertificateRevoke", method: .post, path: Self.path + "/revoke",
            request: CertificateReq.self, success: [204]
        ) { request, _ in
            try await changes.revoke(Self.name(await request.value(CertificateReq.self)))
            return Response(status: .noContent)
        }.keptAround().planned { request, _ in
            let name = try Self.name(await request.value(CertificateReq.self))
            var book = try await changes.book(of: name)
            try book.revoke(name)
            let text = "the certificates of the client \(name) would be revoked"
            return DryRunInfo(changes: [PendingChange(.delete, "certificate/\(name)", text)])
        }
    }

    private var rotate: ListedRoute {
        ListedRoute(
            name: "CertificateRotateCA", method: .post, path: Self.path + "/rotate-ca",
            request: CertificateRotationReq.self, success: [204]
        ) { request, _ in
            try await changes.rotate(await request.value(CertificateRotationReq.self))
            return Response(status: .noContent)
        }.keptAround().planned { request, _ in
            var book = try await changes.book()
            try book.rotate(await request.value(CertificateRotationReq.self))
            let text =
                book.state.isRotating
                ? "a new CA for clients would be trusted beside the old one"
                : "the old CA for clients would be retired"
            return DryRunInfo(changes: [PendingChange(.set, "cluster", text)])
        }
    }

    /// In `auth.ssl-allow` commas and spaces part names, and `*?[` are wildcards.
    static func name(_ request: CertificateReq) throws(GD2Error) -> String {
        let words = request.name.split(whereSeparator: \.isWhitespace)
        let name = String(words.first ?? "")
        let isGood = name.allSatisfy { letter in
            letter.isASCII && (letter.isLetter || letter.isNumber) || "._-@".contains(letter)
        }
        guard isGood, words.count == 1, (1...64).contains(name.utf8.count) else {
            throw GD2Error(
                .invalid,
                "invalid name \"\(request.name)\": use 1 to 64 letters, digits and .-_@, such as "
                    + "the client's host name")
        }
        return name
    }
}
