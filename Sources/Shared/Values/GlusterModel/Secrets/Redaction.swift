/// Removes secrets from logs, history, events, traces, errors and support bundles
/// (docs/operators/redaction.md).
///
/// Each of those outputs calls this type itself, so code that logs or throws does not have to. A
/// secret is recognized by its format (``SecretScanner``) or by the name of its field. Redacting
/// twice has the same result as redacting once.
package enum Redaction {
    package static let mark = "(hidden)"

    /// A name denotes a secret if one of its parts ends with one of these.
    private static let secretNames: [String] = [
        "api-key", "api_key", "apikey", "keyid", "login", "passphrase", "passwd", "password",
        "seckey", "secret", "token", "username",
    ]
    private static let secretEndings: [[UInt8]] = secretNames.map { Array($0.utf8) }

    /// In a request, `code` is a pairing code and `url` can be a webhook's.
    private static let requestNames: [String] = secretNames + ["code", "key", "url"]

    /// Marks a line of another program's log as unsafe. GlusterFS logs whole volfiles, with the
    /// volume's credentials, and the names that clients log in with
    /// (xlators/protocol/auth/login/src/login.c).
    package static let suspectPhrases: [String] =
        secretNames + ["bearer", "private key", "private-key", "user name"]

    /// Takes time linear in the length of `text`.
    package static func text(_ text: String) -> String {
        guard let changed = SecretScanner.redacted(Array(text.utf8)) else { return text }
        return String(decoding: changed, as: UTF8.self)
    }

    package static func bytes(_ bytes: [UInt8]) -> [UInt8] {
        SecretScanner.redacted(bytes) ?? bytes
    }

    /// Redacts the value of a field, option or metadata key.
    package static func value(_ value: String, named name: String) -> String {
        isSecret(name: Array(name.utf8)) ? mark : text(value)
    }

    /// Redacts names and values, except in the fields that `isPublic` selects by name.
    package static func fields(
        _ fields: [String: String], except isPublic: (String) -> Bool = { _ in false }
    ) -> [String: String] {
        var result: [String: String] = [:]
        for (name, content) in fields {
            if isPublic(name) {
                result[name] = content
            } else {
                result[text(name)] = value(content, named: name)
            }
        }
        return result
    }

    /// Redacts an event's data. The fields that identify its subject stay exact, because roles and
    /// open problems are matched against them.
    package static func event(_ data: [String: String]) -> [String: String] {
        fields(data, except: { subjectFields.contains($0) })
    }

    private static let subjectFields: Set<String> = [
        "finding.id", "job.object", "peer.name", "volume.name",
    ]

    /// Hides the members of a request body whose names suggest a secret. The other members still
    /// need ``fields(_:except:)``.
    package static func request(_ body: JSONValue) -> JSONValue {
        switch body {
        case .null, .bool, .integer, .unsigned, .number, .string: return body
        case .array(let items): return .array(items.map { request($0) })
        case .object(let members):
            // An option group lists its options as {"name": …, "onvalue": …}.
            let option: String = members["name"]?.text ?? ""
            let hidesValue = isSecret(name: Array(option.utf8))
            var result: [String: JSONValue] = [:]
            for (name, member) in members {
                let lower = name.lowercased()
                let isNamed = requestNames.contains { (part: String) in lower.contains(part) }
                let isHidden = isNamed || (hidesValue && lower.hasSuffix("value"))
                result[name] = isHidden ? JSONValue.string(mark) : request(member)
            }
            return .object(result)
        }
    }

    /// True for `features.s3plugin-seckey` and `dbPassword`, but not for `secretary`.
    static func isSecret(name: [UInt8]) -> Bool {
        var end = 0
        while end < name.count {
            end += 1
            if end < name.count, ASCIIByte.isLetter(name[end]) { continue }
            for ending in secretEndings where ending.count <= end {
                let start = end - ending.count
                var same = 0
                while same < ending.count, ASCIIByte.lower(name[start + same]) == ending[same] {
                    same += 1
                }
                if same == ending.count { return true }
            }
        }
        return false
    }
}
