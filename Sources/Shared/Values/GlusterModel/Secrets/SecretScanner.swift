/// Finds secrets by their format, with one function for each type.
///
/// Every log line passes through the scanner, so it makes one pass and uses no regular expressions.
/// Messages truncate and percent-encode their input, so the formats also match such copies.
struct SecretScanner {
    private struct Match {
        var range: Range<Int>
        var replacement: [UInt8] = Array(Redaction.mark.utf8)
    }

    private let bytes: [UInt8]
    /// True after `gd2_`, until the next slash or the end of the value.
    private var isInUserToken = false
    /// True after the first slash of an absolute path, other than a path of the REST API.
    private var isInFilePath = false

    private init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Returns nil if `bytes` contains no secret.
    static func redacted(_ bytes: [UInt8]) -> [UInt8]? {
        var scanner = SecretScanner(bytes)
        var result: [UInt8] = []
        var copied = 0
        var index = 0
        while index < bytes.count {
            guard let match = scanner.match(at: index) else {
                index += 1
                continue
            }
            result.append(contentsOf: bytes[copied..<match.range.lowerBound])
            result.append(contentsOf: match.replacement)
            copied = match.range.upperBound
            index = copied
        }
        guard copied > 0 else { return nil }
        result.append(contentsOf: bytes[copied...])
        return result
    }

    /// A match starts at `index` or later, and ends after it.
    private mutating func match(at index: Int) -> Match? {
        let byte = bytes[index]
        if ASCIIByte.isHex(byte) { return hexKey(index) ?? signedToken(index) }
        switch byte {
        case UInt8(ascii: "g"):
            if has("gd2_", at: index) { isInUserToken = true }
            return joinToken(index)
        case UInt8(ascii: "_"): return userToken(index)
        case UInt8(ascii: "w"): return webhookKey(index)
        case UInt8(ascii: "-"): return privateKey(index)
        case UInt8(ascii: ":"): return url(index) ?? encodedURL(index + 1)
        case UInt8(ascii: "%"): return has("%3a", at: index) ? encodedURL(index + 3) : nil
        case UInt8(ascii: "="): return assignment(index)
        case UInt8(ascii: "/"):
            isInUserToken = false
            if startsFilePath(index) { isInFilePath = true }
            return nil
        default:
            if !ASCIIByte.isValue(byte) { (isInUserToken, isInFilePath) = (false, false) }
            return nil
        }
    }

    // MARK: Types of secrets

    /// `gd2_USER_HEX`: a user's token, sign-in link or web session.
    private func userToken(_ index: Int) -> Match? {
        guard isInUserToken, !has("gd2", at: index - 3) || isWholeKey(index + 1) else { return nil }
        return run(from: index + 1, atLeast: 16, ASCIIByte.isHex)
    }

    /// A join token or pairing code. The first 42 characters encode the CA's public fingerprint.
    private func joinToken(_ index: Int) -> Match? {
        guard has("gd2-1-", at: index) else { return nil }
        return run(from: index + 6, atLeast: 43, ASCIIByte.isName)
    }

    private func webhookKey(_ index: Int) -> Match? {
        guard has("whsec_", at: index) else { return nil }
        return run(from: index + 6, atLeast: 1) { ASCIIByte.isName($0) || "+/=%".utf8.contains($0) }
    }

    /// A JWT, whose header starts with `{"` in base64url.
    private func signedToken(_ index: Int) -> Match? {
        guard has("eyj", at: index), startsName(index) || has("%20", at: index - 3),
            has(".", at: end(from: index, ASCIIByte.isName))
        else { return nil }
        return run(from: index, atLeast: 64, ASCIIByte.isDottedName)
    }

    /// The REST secret, the volume secret or a probe token: 64 hex digits. Digests and Docker's IDs
    /// have the same format, so the first 12 digits stay, and file names stay whole.
    private func hexKey(_ index: Int) -> Match? {
        guard !isInFilePath, startsName(index) else { return nil }
        let stop = end(from: index, ASCIIByte.isHex)
        guard stop - index >= 48, bytes[index..<stop].contains(where: ASCIIByte.isDigit),
            bytes[index..<stop].contains(where: ASCIIByte.isLetter)
        else { return nil }
        return Match(range: (index + 12)..<stop)
    }

    /// A PEM block (RFC 7468), which a message may have truncated.
    private func privateKey(_ index: Int) -> Match? {
        guard has("-----begin", at: index),
            (index..<(index + 32)).contains(where: { has("private", at: $0) })
        else { return nil }
        // An RSA key of 16,384 bits takes 13 KiB.
        let limit = min(bytes.count, index + 16_384)
        var stop = index + 1
        while stop < limit, !has("\"", at: stop), !has("-----end", at: stop) { stop += 1 }
        return Match(range: index..<stop)
    }

    /// `NAME=VALUE` with the name of a secret, as in a credentials file, a flag or a query.
    private func assignment(_ index: Int) -> Match? {
        var start = index
        while start > 0, ASCIIByte.isDottedName(bytes[start - 1]) { start -= 1 }
        // Partitioned tables have directories such as /data/username=ann. A line of a credentials
        // file that was pasted as a file name is in upper case.
        if isInFilePath, has("/", at: start - 1), ASCIIByte.lower(bytes[start]) == bytes[start] {
            return nil
        }
        guard Redaction.isSecret(name: Array(bytes[start..<index])), !has("file", at: index - 4),
            !has("=...", at: index)
        else { return nil }
        if has("=\"", at: index) {
            return run(from: index + 2, atLeast: 1) { $0 == 0x20 || ASCIIByte.isValue($0) }
        }
        return run(from: index + 1, atLeast: 1, ASCIIByte.isValue)
    }

    /// A URL's login and path. The path is often a webhook's only secret.
    private func url(_ index: Int) -> Match? {
        guard has("://", at: index) else { return nil }
        let start = index + 3
        if Self.storageSchemes.contains(where: { has($0, at: index - $0.utf8CodeUnitCount) }) {
            return storageLogin(start)
        }
        let hostEnd = end(from: start) { ASCIIByte.isValue($0) && !"/?#".utf8.contains($0) }
        // Messages explain the syntax with this placeholder.
        if bytes[start..<hostEnd].starts(with: "HOST".utf8) {
            if startsName(start + 5), !has(".", at: start + 4) { return nil }
        }
        var stop = start
        while stop < bytes.count, ASCIIByte.isValue(bytes[stop]), !has(",http", at: stop) {
            stop += 1
        }
        while stop > start, "':;,.\\".utf8.contains(bytes[stop - 1]) { stop -= 1 }
        let authority: ArraySlice<UInt8> = bytes[start..<min(hostEnd, stop)]
        let path: ArraySlice<UInt8> = bytes[authority.endIndex..<stop]
        // The slash may be part of a password.
        if authority.contains(UInt8(ascii: ":")), path.contains(UInt8(ascii: "@")) {
            return Match(range: start..<stop)
        }
        let hostStart: Int = authority.lastIndex(of: UInt8(ascii: "@")).map { $0 + 1 } ?? start
        guard path.count > 1 else {
            return hostStart > start ? Match(range: start..<hostStart, replacement: []) : nil
        }
        var shown = Redaction.bytes(Array(bytes[hostStart..<authority.endIndex]))
        shown.append(contentsOf: "/\(Redaction.mark)".utf8)
        return Match(range: start..<stop, replacement: shown)
    }

    /// The schemes of backup targets, secondary sites and sockets, whose paths are not secret.
    private static let storageSchemes: [StaticString] = [
        "s3", "s3:http", "s3:https", "sftp", "ssh", "unix", "file",
    ]

    /// `USER:PASSWORD@`. An S3 key can contain slashes.
    private func storageLogin(_ start: Int) -> Match? {
        var stop = start
        while stop < bytes.count, ASCIIByte.isValue(bytes[stop]), !has("://", at: stop) {
            stop += 1
        }
        guard let sign = bytes[start..<stop].lastIndex(of: UInt8(ascii: "@")),
            bytes[start..<sign].contains(UInt8(ascii: ":"))
        else { return nil }
        return Match(range: start..<sign)
    }

    /// A URL that was sent as a name in a request's path.
    private func encodedURL(_ index: Int) -> Match? {
        guard has("%2f%2f", at: index) else { return nil }
        return run(from: index + 6, atLeast: 1) { ASCIIByte.isValue($0) && $0 != UInt8(ascii: "/") }
    }

    // MARK: Bytes

    /// Compares without regard to case. `text` must be in lower case.
    private func has(_ text: StaticString, at index: Int) -> Bool {
        text.withUTF8Buffer { (pattern: UnsafeBufferPointer<UInt8>) -> Bool in
            guard index >= 0, index + pattern.count <= bytes.count else { return false }
            var same = 0
            while same < pattern.count, ASCIIByte.lower(bytes[index + same]) == pattern[same] {
                same += 1
            }
            return same == pattern.count
        }
    }

    private func end(from start: Int, _ isPart: (UInt8) -> Bool) -> Int {
        var stop = start
        while stop < bytes.count, isPart(bytes[stop]) { stop += 1 }
        return stop
    }

    private func run(from start: Int, atLeast count: Int, _ isPart: (UInt8) -> Bool) -> Match? {
        let stop = end(from: start, isPart)
        return stop - start >= count ? Match(range: start..<stop) : nil
    }

    /// Distinguishes the token of a user named `gd2` from a volume named `gd2_ID`.
    private func isWholeKey(_ index: Int) -> Bool {
        end(from: index, ASCIIByte.isHex) - index == 64
    }

    private func startsName(_ index: Int) -> Bool {
        index == 0 || index > bytes.count || !ASCIIByte.isName(bytes[index - 1])
    }

    private func startsFilePath(_ index: Int) -> Bool {
        guard startsName(index), !has("/v1/", at: index), !has("//", at: index) else {
            return false
        }
        return !has("/", at: index - 1) && !has(")", at: index - 1)
    }
}
