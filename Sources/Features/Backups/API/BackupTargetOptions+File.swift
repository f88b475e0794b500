import Formats
package import GD2Error

extension BackupTargetOptions {
    /// Parses lines of `NAME=VALUE` with restic's variables. A shell may read the same file, so a
    /// value that a shell would change is an error. Errors never quote the file.
    package init(credentials text: String) throws(GD2Error) {
        self.init()
        var values: [String: String] = [:]
        let lines = String(text.unicodeScalars.drop { $0 == "\u{feff}" }).allLines
        for (index, whole) in lines.enumerated() {
            var line = Self.trimmed(whole)
            // The AWS tools write a section header.
            if line.isEmpty || line.hasPrefix("#") || line.hasPrefix("[") { continue }
            if line.hasPrefix("export ") { line = Self.trimmed(line.dropFirst("export".count)) }
            func invalid(_ cause: String) -> GD2Error {
                GD2Error(.invalid, "line \(index + 1) of the credentials file \(cause)")
            }
            let parts = line.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            var name = Self.trimmed(parts[0]).uppercased()
            if ["REGION", "AWS_REGION"].contains(name) { name = "AWS_DEFAULT_REGION" }
            guard parts.count == 2, Self.names.contains(name) || name == "RESTIC_REPOSITORY" else {
                throw invalid(
                    "must be NAME=VALUE, where NAME is one of " + Self.names.joined(separator: ", ")
                )
            }
            guard let value = Self.unquoted(Self.trimmed(parts[1])) else {
                throw invalid("has spaces or special characters; put the value in single quotes")
            }
            guard !value.isEmpty else { throw invalid("has an empty value") }
            guard values.updateValue(value, forKey: name) == nil else {
                throw invalid("sets \(name) a second time")
            }
        }
        var secrets = BackupSecrets()
        (secrets.password, secrets.accessKeyID) = (values[Self.names[0]], values[Self.names[1]])
        (secrets.secretAccessKey, region) = (values[Self.names[2]], values[Self.names[3]])
        self.secrets = secrets
    }

    /// False for the forms that only gd2 accepts, such as CRLF or spaces around the equals sign.
    package static func isShellReadable(credentials text: String) -> Bool {
        !text.unicodeScalars.contains { $0 == "\r" || $0 == "\u{feff}" }
            && text.allLines.allSatisfy {
                $0.wholeMatch(of: /[ \t]*(#.*|(export +)?(RESTIC|AWS)_[A-Z_]+=\S.*)?/) != nil
            }
    }

    private static let names = [
        "RESTIC_PASSWORD", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_DEFAULT_REGION",
    ]

    /// Returns nil unless a shell would assign exactly this text.
    private static func unquoted(_ text: Substring) -> String? {
        let scalars = Array(text.unicodeScalars)
        let quote = scalars.count >= 2 && scalars.first == scalars.last ? scalars[0] : " "
        let special = ["'": "'", "\"": "\"$`\\"][quote]
        let value = special == nil ? scalars[...] : scalars.dropFirst().dropLast()
        let forbidden = (special ?? "'\"$`\\ \t;&|<>()~").unicodeScalars
        return value.contains(where: forbidden.contains)
            ? nil : String(String.UnicodeScalarView(value))
    }

    private static func trimmed(_ text: Substring) -> Substring {
        var text = text.drop(while: \.isWhitespace)
        while text.last?.isWhitespace == true { text.removeLast() }
        return text
    }
}
