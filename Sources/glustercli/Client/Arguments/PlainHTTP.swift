import Synchronization

/// The warning before a token crosses the network unencrypted.
enum PlainHTTP {
    private static let hasWarned = Atomic(false)

    /// Warns once, however many clients a command creates.
    static func warn(about endpoint: String) {
        guard isExposed(endpoint), !hasWarned.exchange(true, ordering: .relaxed) else { return }
        writeError(
            "warning: sending a token unencrypted to \(endpoint); use https:// with --cacert "
                + "(see glustercli cluster https-ca --help)")
    }

    /// False for a loopback address, whose traffic never leaves the host.
    static func isExposed(_ endpoint: String) -> Bool {
        guard endpoint.hasPrefix("http://") else { return false }
        let rest = endpoint.dropFirst("http://".count)
        let host = rest.prefix { $0 != ":" && $0 != "/" }
        let isLoopback = host.hasPrefix("127.") && host.allSatisfy { $0.isNumber || $0 == "." }
        return !isLoopback && host != "localhost" && !rest.hasPrefix("[::1]")
    }
}
