extension Volume {
    /// Whether the option's name suggests a credential, such as `features.s3plugin-seckey`.
    public static func isCredential(option key: String) -> Bool {
        let parts: [Substring] = key.lowercased().split { !$0.isLetter }
        return !credentialParts.isDisjoint(with: parts)
    }

    private static let credentialParts: Set<Substring> = [
        "keyid", "login", "password", "seckey", "secret", "token", "username",
    ]
}
