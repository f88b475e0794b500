public import Daemon
public import ServiceLifecycle

/// gd2-links (docs/operators/gd2-links.md).
public enum LinkDaemon {
    public static func services(_ context: DaemonContext<LinkConfiguration>) -> [any Service] {
        guard context.configuration.closeDeadLinks else { return [] }
        return [LinkWatcher(log: context.log)]
    }
}

public struct LinkConfiguration: DaemonConfiguration {
    public var closeDeadLinks = true

    public static let meanings = [
        "close-dead-links": "Probe nodes, and close GlusterFS's connections to dead ones."
    ]

    public init() {}

    public func problems() -> [String] { [] }
}
