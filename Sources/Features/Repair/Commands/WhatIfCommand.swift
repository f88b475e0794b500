import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct WhatIfCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "what-if", abstract: "Show what a failure would do to the volumes.",
        discussion: """
            Example:
              glustercli what-if node h2
              glustercli what-if zone east
              glustercli what-if device h2 /dev/sdb
            The failure is only simulated. Existing failures are taken into account.
            """,
        subcommands: [WhatIfNode.self, WhatIfZone.self, WhatIfDevice.self])
}

extension CommonOptions {
    fileprivate func predict(_ request: APIRequest<WhatIfInfo>) async throws {
        let info = try await client.get(request)
        try render(info, as: output, names: info.volumes.map(\.name)) { RepairText.whatIf(info) }
    }
}

struct WhatIfNode: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node", abstract: "Show the effect of losing a node.",
        discussion: "Example: glustercli what-if node h2")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The name, address or ID of the node.", completion: .peers) var node: String

    func run() async throws {
        try await running { try await common.predict(API.whatIf().query("node", node)) }
    }
}

struct WhatIfZone: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "zone", abstract: "Show the effect of losing all nodes of a zone.",
        discussion: "Example: glustercli what-if zone east")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The name of the zone.") var zone: String

    func run() async throws {
        try await running { try await common.predict(API.whatIf().query("zone", zone)) }
    }
}

struct WhatIfDevice: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "device", abstract: "Show the effect of losing a device.",
        discussion: "Example: glustercli what-if device h2 /dev/sdb")
    @OptionGroup var common: CommonOptions
    @OptionGroup var named: DeviceArguments

    func run() async throws {
        try await running {
            try await common.predict(
                API.whatIf().query("node", named.node).query("device", named.device))
        }
    }
}
