import Feature
import GD2Error
import HTTPTypes
import Hummingbird
import RESTAPI
import StoreAPI
import StoreMirror

/// Certificates for GlusterFS clients.
struct CertificateRoutes: Sendable {
    let bricks: NodeBricks

    var listed: [ListedRoute] {
        [
            ListedRoute(
                name: "CertificateCreate", method: .post, path: "/v1/certificates",
                request: CertificateReq.self, response: CertificateInfo.self, success: [201]
            ) { request, _ in
                let name = try Self.name(await request.value(CertificateReq.self))
                let own = try await bricks.local.mirror.identity(of: bricks.local.store).peer
                let answers = await bricks.ask(CertificateQuestion.issue, name, of: [own])
                guard let made = try answers[own]?.get() else {
                    throw GD2Error(.unavailable, "gd2-brickd does not answer")
                }
                return try Response.json(made, status: .created)
            }.planned { request, _ in
                let name = try Self.name(await request.value(CertificateReq.self))
                return DryRunInfo(changes: [
                    PendingChange(
                        .create, "certificate/\(name)",
                        "a certificate for the client \(name) would be made")
                ])
            }
        ]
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
