import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct RepairCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "repair",
        abstract: "Rebuild the bricks of failed nodes and devices automatically.",
        discussion: """
            Example:
              glustercli repair plan
              glustercli repair enable --after 30m
              glustercli repair status
            """,
        subcommands: [
            RepairEnable.self, RepairDisable.self, RepairStatus.self, RepairPlanCommand.self,
        ])
}

struct RepairEnable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "enable", abstract: "Enable automatic repair, or change its settings.",
        discussion: """
            Example: glustercli repair enable --after 30m --at-once 4
            A failed brick is rebuilt on another device, but only if the remaining bricks of its \
            replica or disperse set have all the files.
            If repair is already enabled, settings that you omit are unchanged.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(
        help: ArgumentHelp(
            "Delay between a failure and the rebuild (default: 30m). "
                + "Choose a delay longer than a node takes to reboot.",
            valueName: "duration"))
    var after: String?
    @Option(
        help: ArgumentHelp(
            "Maximum number of replacement bricks that can heal at the same time (default: 2).",
            valueName: "count"))
    var atOnce: Int?

    func run() async throws {
        try await running {
            let seconds = try after.map(Self.seconds)
            let current = try await common.client.get(API.repairStatus()).config
            let config = RepairConfig(
                afterSeconds: seconds ?? current?.afterSeconds ?? 1_800,
                atOnce: atOnce ?? current?.atOnce)
            let delay = TimeText.short(Int64(config.afterSeconds))
            try await common.apply(
                API.repairEnable(body: config), change,
                outcome: "automatic repair enabled; bricks will be rebuilt \(delay) after a failure"
            )
        }
    }

    /// A user who omits the unit may mean minutes, and with seconds a reboot starts a rebuild.
    private static func seconds(_ text: String) throws -> Int {
        try TimeText.requireUnit(text)
        return try TimeText.lenientSeconds(text)
    }
}

struct RepairDisable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disable", abstract: "Disable automatic repair.",
        discussion: """
            Example: glustercli repair disable
            Bricks that were already replaced continue to heal.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            try await common.apply(
                API.repairDisable(), change, outcome: "automatic repair disabled")
        }
    }
}

struct RepairStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show what automatic repair is doing, or why it stopped.",
        discussion: "Example: glustercli repair status")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let info = try await common.client.get(API.repairStatus())
            try render(info, as: common.output, names: info.failures.map(\.name)) {
                RepairText.status(info)
            }
        }
    }
}

struct RepairPlanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan", abstract: "List the bricks that automatic repair would rebuild.",
        discussion: """
            Example: glustercli repair plan
            The plan assumes that the failed nodes and devices do not recover. This command also \
            works while automatic repair is disabled.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let plan = try await common.client.get(API.repairPlan())
            try render(plan, as: common.output, names: plan.bricks.map(\.brick)) {
                RepairText.plan(plan)
            }
        }
    }
}
