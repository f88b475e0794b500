import ArgumentParser
package import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct VolumeClearLocks: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clear-locks", abstract: "Clear the locks that a hung client holds on a file.",
        discussion: """
            Example:
              glustercli volume clear-locks gv0 /vm/db.img kind granted posix
            After the path, specify the locks in this form:
              kind {blocked|granted|all} {posix [RANGE]|inode [RANGE]|entry [NAME]}
            Use glustercli volume statedump to find the locks and their ranges. The client that \
            held the locks is not notified, and may corrupt the file if it resumes.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "The file's path, relative to the volume's root.") var path: String
    @Argument(help: "The locks to clear.") var arguments: [String]

    func run() async throws {
        try await running {
            try await common.apply(.clearLocks(on: name, path: path, arguments: arguments), change)
        }
    }
}

extension ReportOperation {
    /// `arguments`: `kind KIND TYPE [RANGE|NAME]`, in any letter case.
    package static func clearLocks(on name: String, path: String, arguments: [String]) throws
        -> ReportOperation
    {
        let lowered = arguments.map { $0.lowercased() }
        guard (3...4).contains(arguments.count), lowered[0] == "kind",
            let kind = ClearLocksReq.Kind(rawValue: lowered[1]),
            let type = ClearLocksReq.LockType(rawValue: lowered[2])
        else {
            throw GD2Error(
                .invalid,
                "expected \"kind blocked|granted|all posix|inode|entry [RANGE|NAME]\" after the "
                    + "path"
            )
        }
        let body = ClearLocksReq(
            path: path, kind: kind, type: type, only: arguments.dropFirst(3).first)
        return try ReportOperation(changing: API.clearLocks(name, body: body)) { lines in
            let text = (["Volume clear-locks successful"] + lines).map { $0 + "\n" }.joined()
            return Report(lines, names: [], table: text)
        }
    }
}
