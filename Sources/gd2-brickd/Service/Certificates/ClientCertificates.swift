import Feature
import Formats
import FoundationEssentials
import GD2Error
import RESTAPI

/// Issues client certificates from the cluster's GlusterFS CA.
enum ClientCertificates {
    static func handler(_ authority: GlusterAuthority) -> NodeHandler {
        NodeHandler(CertificateCalls.issue) { order, _ throws(GD2Error) in
            do { return try await issue(order, authority) } catch {
                throw (error as? GD2Error)
                    ?? GD2Error(
                        .unavailable, "cannot issue a certificate for \(order.name): \(error)")
            }
        }
    }

    private static func issue(
        _ order: CertificateCalls.Order, _ authority: GlusterAuthority
    ) async throws -> CertificateInfo {
        var trusted: [PEMPair] = []
        for generation in order.trusted { trusted.append(try await authority.get(generation)) }
        guard let signer = trusted.last else {
            throw GD2Error(.invalid, "the request does not specify a CA")
        }
        let made = try GlusterPKI.client(named: order.name, by: signer, now: Date())
        return CertificateInfo(
            name: order.name, serial: made.serial.hexadecimal, certificate: made.pair.certificate,
            key: made.pair.key, authority: GlusterPKI.bundle(trusted),
            expires: made.end.formatted(.iso8601))
    }
}
