public import ArgumentParser
import CLIClient
import GD2Error
import LocksAPI

public struct VolumeClearLocks: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "clear-locks", abstract: "Take a file's locks away from a client that hangs.",
        discussion: """
            Example:
              glustercli volume clear-locks gv0 /vm/db.img kind granted posix
            After kind comes blocked, granted or all, and then posix [RANGE], inode [RANGE] or \
            entry [NAME]. glustercli volume statedump shows the locks and their ranges. The \
            holder is not told, and may damage the file if it continues.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "The file, from the volume's root.") var path: String
    @Argument(help: "Which locks.") var words: [String]

    public init() {}

    public func run() async throws {
        try await running {
            let lowered = words.map { $0.lowercased() }
            guard (3...4).contains(words.count), lowered[0] == "kind",
                let kind = ClearLocksReq.Kind(rawValue: lowered[1]),
                let type = ClearLocksReq.LockType(rawValue: lowered[2])
            else {
                throw GD2Error(
                    .invalid,
                    "after the path comes: kind blocked|granted|all posix|inode|entry [RANGE|NAME]")
            }
            let route = try RoutePath.volume(name) + "/clear-locks"
            let body = ClearLocksReq(
                path: path, kind: kind, type: type, only: words.dropFirst(3).first)
            if change.dryRun { return try await common.plan("POST", route, body) }
            let lines = try APIClient.decode(
                [String].self, await common.change("POST", route, body).body)
            try render(lines, as: common.output, names: []) {
                (["Volume clear-locks successful"] + lines).map { $0 + "\n" }.joined()
            }
        }
    }
}
