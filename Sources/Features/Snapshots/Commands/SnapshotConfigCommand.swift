import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotSettingsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "settings", abstract: "Show or change snapshot settings.",
        discussion: "Example: glustercli snapshot settings show",
        subcommands: [SnapshotSettingsShow.self, SnapshotSettingsSet.self])
}

struct SnapshotSettingsShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the snapshot settings and limits.",
        discussion: "Example: glustercli snapshot settings show")
    @OptionGroup var common: CommonOptions
    @Argument(help: "Show only this volume's limits.", completion: .volumes) var volume: String?

    func run() async throws {
        try await running {
            try await common.showSnapshotSettings(of: volume)
        }
    }
}

struct SnapshotSettingsSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Change snapshot settings.",
        discussion: """
            Example:
              glustercli snapshot settings set gv0 snap-max-hard-limit 30
              glustercli snapshot settings set auto-delete enable
            Settings: snap-max-hard-limit (1 to 256), snap-max-soft-limit (percent of the hard \
            limit), auto-delete and activate-on-create (enable or disable).
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "[VOLUME] SETTING VALUE...") var arguments: [String]

    func validate() throws {
        guard arguments.count >= 2 else { throw ValidationError("specify a setting and its value") }
    }

    func run() async throws {
        try await running {
            try await common.configureSnapshots(arguments, change)
        }
    }
}

/// gluster's form of both commands.
struct SnapshotConfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "config", abstract: "Show or change snapshot settings.",
        shouldDisplay: false)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "[VOLUME] [SETTING VALUE]...") var arguments: [String] = []

    func run() async throws {
        try await running {
            try await common.configureSnapshots(arguments, change)
        }
    }
}

extension CommonOptions {
    fileprivate func configureSnapshots(_ arguments: [String], _ options: ChangeOptions)
        async throws
    {
        let spec = SnapConfigReq(arguments: arguments)
        if !spec.settings.isEmpty {
            guard try await apply(API.snapshotConfigSet(body: spec), options) != nil else { return }
        }
        try await showSnapshotSettings(of: spec.volume)
    }

    fileprivate func showSnapshotSettings(of name: String?) async throws {
        var config = try await client.get(API.snapshotConfigGet())
        if let name {
            let volume = try await client.get(API.volumeInfo(name))
            config.volumes = config.volumes.filter { $0.key == volume.name }
        }
        try CLIClient.render(config, as: output, names: config.volumes.keys.sorted()) {
            SnapshotText.text(config)
        }
    }
}
