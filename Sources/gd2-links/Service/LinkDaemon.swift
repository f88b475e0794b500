public import Daemon
public import ServiceLifecycle

/// gd2-links (docs/operators/gd2-links.md).
public enum LinkDaemon {
    public static func services(_ context: DaemonContext<LinkConfiguration>) -> [any Service] {
        guard context.configuration.closeDeadLinks else { return [] }
        return [LinkWatcher(releasesLocks: context.configuration.releaseLocks, log: context.log)]
    }
}

public struct LinkConfiguration: DaemonConfiguration {
    public var closeDeadLinks = true
    public var releaseLocks = true

    public static let meanings = [
        "close-dead-links": "Probe nodes, and close GlusterFS's connections to dead ones.",
        "release-locks": "Also disconnect a dead node's mounts from bricks, which frees its locks.",
    ]

    public init() {}

    public func problems() -> [String] { [] }
}
