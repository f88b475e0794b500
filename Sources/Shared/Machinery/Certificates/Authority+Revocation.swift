import Crypto
import Formats
public import FoundationEssentials
import SwiftASN1
import X509

extension Authority {
    /// Returns a CRL in PEM (RFC 5280, section 5.1). It is valid for as long as the CA, because a
    /// CRL that expired during a store outage would lock out all clients. `serials` are unsigned
    /// and big-endian.
    public func revocationList(of serials: [[UInt8]], now: Date) throws -> String {
        let begin = Self.start(now)
        var list = DER.Serializer()
        try list.appendConstructedNode(identifier: .sequence) { list in
            try Self.appendAlgorithm(to: &list)
            try list.serialize(certificate.subject)
            Self.append(begin, to: &list)
            Self.append(certificate.notValidAfter, to: &list)
            guard !serials.isEmpty else { return }
            list.appendConstructedNode(identifier: .sequence) { entries in
                for serial in serials {
                    entries.appendConstructedNode(identifier: .sequence) { entry in
                        entry.appendPrimitiveNode(identifier: .integer) {
                            $0 += (serial.first ?? 0x80) < 0x80 ? serial : [0] + serial
                        }
                        Self.append(begin, to: &entry)
                    }
                }
            }
        }
        let signature = try P256.Signing.PrivateKey(pemRepresentation: keyPEM)
            .signature(for: list.serializedBytes)
        var signed = DER.Serializer()
        try signed.appendConstructedNode(identifier: .sequence) { signed in
            signed.serializeRawBytes(list.serializedBytes)
            try Self.appendAlgorithm(to: &signed)
            try signed.serialize(ASN1BitString(bytes: ArraySlice(signature.derRepresentation)))
        }
        return PEMDocument(type: "X509 CRL", derBytes: signed.serializedBytes).pemString + "\n"
    }

    /// The CRL's file name in an OpenSSL hash directory, derived from the lowercased issuer
    /// (x509_cmp.c, `X509_NAME_hash_ex`; x_name.c, `x509_name_canon`).
    public var revocationListName: String {
        get throws {
            var canonical = DER.Serializer()
            for attribute in certificate.subject.joined() {
                try canonical.appendConstructedNode(identifier: .set) { set in
                    try set.appendConstructedNode(identifier: .sequence) { pair in
                        try pair.serialize(attribute.type)
                        try pair.serialize(ASN1UTF8String("\(attribute.value)".lowercased()))
                    }
                }
            }
            let digest = Insecure.SHA1.hash(data: canonical.serializedBytes)
            return Array(digest.prefix(4).reversed()).hexadecimal + ".r0"
        }
    }

    /// ecdsa-with-SHA256
    private static func appendAlgorithm(to coder: inout DER.Serializer) throws {
        try coder.appendConstructedNode(identifier: .sequence) {
            try $0.serialize([1, 2, 840, 10_045, 4, 3, 2] as ASN1ObjectIdentifier)
        }
    }

    private static func append(_ time: Date, to coder: inout DER.Serializer) {
        let text = time.formatted(.iso8601).filter(\.isNumber) + "Z"
        let isShort = text < "2050"
        coder.appendPrimitiveNode(identifier: isShort ? .utcTime : .generalizedTime) {
            $0 += text.utf8.dropFirst(isShort ? 2 : 0)
        }
    }
}
