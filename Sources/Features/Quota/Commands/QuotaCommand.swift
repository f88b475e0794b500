import ArgumentParser
import CLIClient
import FeatureAPI
import Formats

struct QuotaCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quota", abstract: "Limit the size or file count of directories.",
        discussion: "Example: glustercli quota set gv0 /home/ann --size 10G",
        subcommands: [
            QuotaEnableCommand.self, QuotaStatusCommand.self, QuotaListCommand.self,
            QuotaSetCommand.self, QuotaDeleteCommand.self, QuotaDisableCommand.self,
        ])
}

struct QuotaEnableCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "enable", abstract: "Enable quota on a volume.",
        discussion: """
            Example: glustercli quota enable gv0
            gd2 counts the existing files. Until the count finishes, the reported usage is too low.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String

    func run() async throws {
        try await running {
            try checkVolumeName(volume)
            try await common.apply(QuotaAction.enable.operation(on: volume), change)
        }
    }
}

struct QuotaStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the progress of counting the existing files.",
        discussion: "Example: glustercli quota status gv0")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String

    func run() async throws {
        try await running {
            try checkVolumeName(volume)
            let names = try await common.brickNames(of: volume)
            try await common.show(QuotaAction.status.operation(on: volume, names: names))
        }
    }
}

struct QuotaListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List limits and usage.",
        discussion: "Example: glustercli quota list gv0")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String
    @Argument(help: "List only these directories.") var paths: [String] = []
    @Flag(help: "List the limits on file counts instead of sizes.") var files = false

    func run() async throws {
        try await running {
            try checkVolumeName(volume)
            let action = QuotaAction.list(paths, files ? .objects : .size)
            try await common.show(action.operation(on: volume))
        }
    }
}

struct QuotaSetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Create or change the limits of a directory.",
        discussion: "Example: glustercli quota set gv0 /home/ann --size 10G --soft-limit 90%")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String
    @Argument(help: "The directory, from the root of the volume.") var path: String
    @Option(help: "The size limit, such as 10G.") var size: String?
    @Option(help: "The limit on the number of files and directories.") var files: Int64?
    @Option(help: "The percentage of the limit above which bricks log a warning.")
    var softLimit: String?

    func validate() throws {
        guard size != nil || files != nil else {
            throw ValidationError("specify --size or --files")
        }
    }

    func run() async throws {
        try await running {
            try checkVolumeName(volume)
            let limit = QuotaLimitReq(
                path: path, size: size, objects: files, softPercent: softLimit)
            var parts: [String] = []
            if let size { parts.append(size.allSatisfy(\.isNumber) ? "\(size) bytes" : size) }
            if let files { parts.append(files.counted("file")) }
            let action = QuotaAction.limit(limit, text: parts.joined(separator: " and "))
            try await common.apply(action.operation(on: volume), change)
        }
    }
}

struct QuotaDeleteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a limit of a directory.",
        discussion: "Example: glustercli quota delete gv0 /home/ann")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String
    @Argument(help: "The directory, from the root of the volume.") var path: String
    @Flag(help: "Delete the limit on the file count instead of the size.") var files = false

    func run() async throws {
        try await running {
            try checkVolumeName(volume)
            let action = QuotaAction.remove(path, type: files ? "objects" : "size")
            try await common.apply(action.operation(on: volume), change)
        }
    }
}

struct QuotaDisableCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disable", abstract: "Disable quota on a volume and delete all its limits.",
        discussion: "Example: glustercli quota disable gv0")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String

    func run() async throws {
        try await running {
            try checkVolumeName(volume)
            try await common.apply(QuotaAction.disable.operation(on: volume), change)
        }
    }
}
