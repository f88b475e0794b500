import FoundationEssentials
import Glibc
import GlusterModel
import StoreAPI

/// A plain text e-mail.
struct MailMessage {
    /// The left part of the `Message-ID`. A repeated message keeps it.
    var id: String
    var subject: String
    var text: String

    /// Returns the request with which gd2-sender submits the message.
    func post(through account: MailAccount, atMs: Int64, isTest: Bool = false) throws -> WebhookPost
    {
        let submission = MailSubmission(
            account: account, message: encoded(account, atMs: atMs), isTest: isTest)
        let body = String(decoding: try JSONEncoder().encode(submission), as: UTF8.self)
        return WebhookPost(url: account.server, headers: [:], body: body)
    }

    /// RFC 5322, with a base64 body (RFC 2045), which allows any character and line length.
    func encoded(_ account: MailAccount, atMs: Int64) -> String {
        let domain = account.from.drop { $0 != "@" }
        var lines: [String] = [
            "Date: \(Self.date(atMs))",
            "From: \(account.from)",
            "To: " + account.to.joined(separator: ",\r\n "),
            "Subject: [gd2] \(Self.printable(subject))",
            "Message-ID: <\(Self.printable(id))\(domain)>",
            "Auto-Submitted: auto-generated",
            "MIME-Version: 1.0",
            "Content-Type: text/plain; charset=utf-8",
            "Content-Transfer-Encoding: base64",
            "",
        ]
        let bytes = Array(text.replacing("\n", with: "\r\n").utf8)
        // 57 bytes fill a line of 76 characters.
        for start in stride(from: 0, to: bytes.count, by: 57) {
            lines.append(Data(bytes[start...].prefix(57)).base64EncodedString())
        }
        return lines.joined(separator: "\r\n") + "\r\n"
    }

    /// Events can quote file names, and a line break would start another header.
    private static func printable(_ text: String) -> String {
        let bytes = text.unicodeScalars.prefix(Limits.mailSubjectBytes).map { scalar -> UInt8 in
            (0x20..<0x7f).contains(scalar.value) ? UInt8(scalar.value) : UInt8(ascii: "?")
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// gd2-rest keeps the C locale, so the names are English.
    private static func date(_ ms: Int64) -> String {
        var (seconds, parts) = (time_t(ms / 1_000), tm())
        _ = gmtime_r(&seconds, &parts)
        var text = [CChar](repeating: 0, count: 64)
        let count = strftime(&text, 64, "%a, %d %b %Y %H:%M:%S +0000", &parts)
        return String(decoding: text[..<count].map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    }
}
