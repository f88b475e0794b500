import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotConfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "config", abstract: "Show or change snapshot settings.",
        discussion: """
            Example:
              glustercli snapshot config
              glustercli snapshot config gv0 snap-max-hard-limit 30
              glustercli snapshot config auto-delete enable
            Settings: snap-max-hard-limit (1 to 256), snap-max-soft-limit (percent of the hard \
            limit), auto-delete and activate-on-create (enable or disable).
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "[VOLUME] [SETTING VALUE]...") var arguments: [String] = []

    func run() async throws {
        try await running {
            let spec = SnapConfigReq(arguments: arguments)
            if !spec.settings.isEmpty {
                guard try await common.apply(API.snapshotConfigSet(body: spec), change) != nil
                else { return }
            }
            var config = try await common.client.get(API.snapshotConfigGet())
            if let name = spec.volume {
                let volume = try await common.client.get(API.volumeInfo(name))
                config.volumes = config.volumes.filter { $0.key == volume.name }
            }
            try render(config, as: common.output, names: config.volumes.keys.sorted()) {
                SnapshotText.text(config)
            }
        }
    }
}
