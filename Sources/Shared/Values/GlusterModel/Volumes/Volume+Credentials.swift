extension Volume {
    /// Whether the option's name suggests a credential, such as `features.s3plugin-seckey`.
    public static func isCredential(option key: String) -> Bool {
        Redaction.isSecret(name: Array(key.utf8))
    }
}
