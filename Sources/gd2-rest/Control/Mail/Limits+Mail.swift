extension Limits {
    static let mailRecipients = 20
    /// The longest address (RFC 5321, section 4.5.3.1.3).
    static let mailAddressBytes = 254
    static let mailFieldBytes = 1_024
    static let mailCertificateBytes = 32 << 10
    /// Longer than a health check and its confirmation, so that the late effects of a failure join
    /// its message.
    static let mailDelaySeconds = 90
    static let mailDelayRange = 1...3_600
    /// While events keep coming, a message waits for at most this many delays.
    static let mailDelaysMax = 4
    static let mailRetry = Duration.seconds(55)
    /// The number of entries in each section of a message.
    static let mailEntries = 20
    static let mailSubjectBytes = 160
    static let mailTestNodes = 5
}
