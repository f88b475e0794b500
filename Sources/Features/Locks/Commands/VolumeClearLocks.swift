import ArgumentParser
package import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct VolumeClearLocks: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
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

    func run() async throws {
        try await running {
            try await common.apply(.clearLocks(on: name, path: path, words: words), change)
        }
    }
}

extension ReportOperation {
    /// `words`: `kind KIND TYPE [RANGE|NAME]`, in any letter case.
    package static func clearLocks(on name: String, path: String, words: [String]) throws
        -> ReportOperation
    {
        let lowered = words.map { $0.lowercased() }
        guard (3...4).contains(words.count), lowered[0] == "kind",
            let kind = ClearLocksReq.Kind(rawValue: lowered[1]),
            let type = ClearLocksReq.LockType(rawValue: lowered[2])
        else {
            throw GD2Error(
                .invalid,
                "after the path comes: kind blocked|granted|all posix|inode|entry [RANGE|NAME]")
        }
        let body = ClearLocksReq(path: path, kind: kind, type: type, only: words.dropFirst(3).first)
        return try ReportOperation(changing: API.clearLocks(name, body: body)) { lines in
            let text = (["Volume clear-locks successful"] + lines).map { $0 + "\n" }.joined()
            return Report(lines, names: [], table: text)
        }
    }
}
