public import Daemon
import Glibc
import GlusterModel
import LocalGRPC
public import ServiceLifecycle

/// The gd2-sender unit, which makes gd2-store's HTTP and SMTP requests to hosts outside the
/// cluster. It has network access, but no keys and no access to the store
/// (docs/security.md).
public enum SenderDaemon {
    public static func services(_ context: DaemonContext<SenderConfiguration>) throws
        -> [any Service]
    {
        let listener = try context.listener(
            "sender", or: .unix(path: context.configuration.senderSocket, mode: 0o600))
        let service = LocalMethod<WebhookPost, Int>(WebhookPost.method).service(for: ["gd2-store"])
        {
            if $0.isMail { return try await OutboundMail.send($0) }
            return try await OutboundHTTP.send($0)
        }
        return [
            LocalServer(
                listening: listener,
                callers: CallerTable(names: CallerTable.shipped, self: geteuid()),
                services: [service], log: context.log)
        ]
    }
}

public struct SenderConfiguration: DaemonConfiguration {
    public var senderSocket = "/run/gd2/sender.sock"

    public static let meanings = [
        "sender-socket":
            "Socket on which gd2-sender receives webhook events, e-mail and traces from gd2-store."
    ]

    public init() {}

    public func problems() -> [String] {
        if senderSocket.hasPrefix("/") { return [] }
        return ["sender-socket \"\(senderSocket)\" must be an absolute path"]
    }
}
