public import ArgumentParser
public import CLIClient
import GD2Error
import Glibc
public import QuotaAPI
import RESTAPI

public struct VolumeQuota: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "quota",
        abstract: "Limit what directories may hold.",
        discussion: """
            Example:
              glustercli volume quota gv0 enable
              glustercli volume quota gv0 limit-usage /home/ann 10GB 90%
              glustercli volume quota gv0 list
            Once enabled, the files that the volume has already are counted; until that is done, \
            directories seem to hold less than they do.
            Actions:
              enable, disable           disable removes all limits, too
              status                    how far the counting is
              limit-usage PATH SIZE [PERCENT]
              limit-objects PATH NUMBER [PERCENT]
                                        files and directories below PATH; from PERCENT of a limit \
            on, bricks log a warning
              remove PATH, remove-objects PATH
              list [PATH ...], list-objects [PATH ...]
                                        without a path, those with a limit
              default-soft-limit PERCENT
              soft-timeout TIME, hard-timeout TIME
                                        how long bricks trust what they know of a directory below, \
            and above, its soft limit
              alert-time TIME           how often the warning is repeated
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "What to do.") var action: String
    @Argument(help: "What the action needs.") var values: [String] = []

    public init() {}

    public func run() async throws {
        try await running {
            _ = try RoutePath.volume(name)
            let path = "/v1/quota/\(name)"
            let parsed = try QuotaAction(action, values)
            // Prompt only on a terminal, so that existing scripts keep working.
            if parsed.removesAllLimits, !change.dryRun, isatty(STDIN_FILENO) == 1 {
                try common.confirm("Disable quota on volume \(name) and delete all its limits?")
            }
            switch parsed {
            case .status:
                let status = try await common.client.get(path, as: QuotaStatus.self)
                let names = status.bricks.map(\.brick)
                try render(status, as: common.output, names: names) { status.text }
            case .list(let paths, let kind):
                let found = try await Self.list(paths, kind, path, common.client)
                try render(found, as: common.output, names: found.map(\.path.onOneLine)) {
                    kind.text(of: found, name)
                }
            case .change(let method, let route, let limit, let outcome):
                try await send(method, path + route, limit, outcome)
            case .option(let key, let value):
                let body = VolOptionReq(options: [key: value])
                try await send(
                    "POST", RoutePath.volume(name) + "/options", body, "\(action) is \(value)")
            }
        }
    }

    /// Directories at `paths`; none: those with such a limit. `route`: of the volume's quota.
    public static func list(
        _ paths: [String], _ kind: LimitKind, _ route: String, _ client: APIClient
    ) async throws -> [DirectoryUsage] {
        guard !paths.isEmpty else {
            return try await client.get(route + "/limit", as: [DirectoryUsage].self)
                .filter { kind.state(of: $0) != nil }
        }
        var found: [DirectoryUsage] = []
        for path in paths {
            found += try await client.get(
                route + "/limit?path=" + RoutePath.escaped(path), as: [DirectoryUsage].self)
        }
        return found
    }

    private func send(
        _ method: String, _ path: String, _ body: (any Encodable & Sendable)?, _ outcome: String
    ) async throws {
        if change.dryRun { return try await common.plan(method, path, body) }
        _ = try await common.change(method, path, body)
        if common.output == .table { try write("volume \(name): \(outcome)\n") }
    }
}
