import GlusterModel
import Testing

@Suite struct RedactionTests {
    private static let key = String(repeating: "0123456789abcdef", count: 4)
    private static let base64 = String(repeating: "aZ_-9", count: 20)

    private static let secrets: [(String, String)] = [
        ("/v1/users/gd2_a_b_\(key)?dry-run", "/v1/users/gd2_a_b_(hidden)?dry-run"),
        ("Bearer%20gd2_web%3Aann_\(key.prefix(20))", "Bearer%20gd2_web%3Aann_(hidden)"),
        ("gd2_gd2_\(key)", "gd2_gd2_(hidden)"),
        ("/tokens/gd2-1-\(base64)?a", "/tokens/gd2-1-(hidden)?a"),
        ("volume \(key) is ä", "volume 0123456789ab(hidden) is ä"),
        ("/v1/volumes/\(key)/stop", "/v1/volumes/0123456789ab(hidden)/stop"),
        ("'whsec_YWJj+/ZA=='", "'whsec_(hidden)'"),
        ("job eyJhbGciOiJIUzI1NiJ9.\(base64).c2ln failed", "job (hidden) failed"),
        ("\"-----BEGIN EC PRIVATE KEY-----\nMHcC\": no", "\"(hidden)\": no"),
        ("-----BEGIN PRIVATE KEY-----\nMHcC\n-----END", "(hidden)-----END"),
        ("read RESTIC_PASSWORD=a&b x=1", "read RESTIC_PASSWORD=(hidden) x=1"),
        ("/root/RESTIC_PASSWORD=a/b", "/root/RESTIC_PASSWORD=(hidden)"),
        ("/hook?token=a", "/hook?token=(hidden)"),
        ("--password=\"a b\" x", "--password=\"(hidden)\" x"),
        ("https://hooks.example/T0/abc?x=1: refused", "https://hooks.example/(hidden): refused"),
        ("\"ftp://ann:pw@h:21/x\"", "\"ftp://h:21/(hidden)\""),
        ("smtp://ann:pw@h", "smtp://h"),
        ("smtp://ann:p/w@h", "smtp://(hidden)"),
        ("s3:https://id:k/ey@h/bucket", "s3:https://(hidden)@h/bucket"),
        ("/v1/jobs/https%3A%2F%2Fh%2Fabc/x", "/v1/jobs/https%3A%2F%2F(hidden)/x"),
    ]

    private static let harmless: [String] = [
        "", "brick h1:/gd2_bricks/0123456789abcdef is offline", "/v1/volumes/gd2-1-data",
        "gd2_0123456789abcdef", "docker-\(key)", "file /blobs/\(key) is lost",
        "expected https://HOST:PORT/PATH", "https://HOST", "https://a:2379,https://b:2379",
        "s3:https://h/bucket", "sftp://ann@h:22//srv", "unix:///run/csi.sock", "use https://, or",
        "the line RESTIC_PASSWORD=..., which", "--token-file=/run/a", "the whsec_ prefix",
        "-----BEGIN CERTIFICATE-----", "heal /data/username=ann/token_id=5/part",
    ]

    @Test func eachTypeOfSecretIsHiddenOnce() {
        for (text, shown) in Self.secrets {
            #expect(Redaction.text(text) == shown)
            #expect(Redaction.text(shown) == shown)
        }
    }

    @Test func otherTextIsUnchanged() {
        for text in Self.harmless { #expect(Redaction.text(text) == text) }
    }

    @Test func truncatedTextIsScannedWithinItsBounds() {
        for text in Self.secrets.map({ $0.0 }) + Self.harmless {
            for count in 0...text.count {
                let parts = [String(text.prefix(count)), String(text.suffix(count))]
                for part in parts { #expect(Redaction.text(part).isEmpty == part.isEmpty) }
            }
        }
    }

    @Test func namesSelectSecretValues() {
        for name in ["features.s3plugin-seckey", "metadata.dbPassword", "AWS_SECRET_ACCESS_KEY"] {
            #expect(Redaction.value("x", named: name) == "(hidden)")
        }
        for name in ["", "code", "secretary", "ssl.private-key"] {
            #expect(Redaction.value("x", named: name) == "x")
        }
    }

    @Test func eventKeepsItsSubject() {
        let data = Redaction.event(["volume.name": Self.key, "error": Self.key])
        #expect(data == ["volume.name": Self.key, "error": "0123456789ab(hidden)"])
    }

    @Test func optionGroupLosesItsSecretValues() {
        let body = JSONValue.object(["name": .string("user.token"), "onvalue": .string("x")])
        let shown = JSONValue.object([
            "name": .string("user.token"), "onvalue": .string("(hidden)"),
        ])
        #expect(Redaction.request(.array([body])) == JSONValue.array([shown]))
    }
}
