import ArgumentParser
import CLIClient
import FeatureAPI
import Formats
import GD2Error
import RESTAPI

struct RolloutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollout", abstract: "Upgrade GlusterFS, one node at a time.",
        discussion: """
            Example:
              glustercli rollout start --check-only
              glustercli rollout start
              glustercli rollout status --wait
            """,
        subcommands: [
            RolloutStart.self, RolloutStatus.self, RolloutPause.self, RolloutResume.self,
            RolloutStop.self,
        ])
}

extension CommonOptions {
    /// Sends the request, then shows the rollout's status.
    fileprivate func send(_ request: APIRequest<Void>, isPlan: Bool, prompt: String? = nil)
        async throws
    {
        if isPlan { return try await plan(request) }
        try await change(ChangeOperation(request, confirming: prompt))
        try show(await client.get(API.rolloutStatus()))
    }

    fileprivate func show(_ info: RolloutInfo) throws {
        try render(info, as: output, names: info.nodes.map(\.name)) {
            guard info.state != .none else { return "no rollout has been started\n" }
            return info.summary + "\n"
                + Table(
                    headers: ["NODE", "PHASE", "GLUSTERFS"],
                    rows: info.nodes.map { [$0.name, $0.phase.rawValue, $0.version ?? "-"] }
                ).text
        }
    }
}

extension RolloutInfo {
    fileprivate var summary: String {
        "rollout \(state.rawValue): \(nodes.count { $0.phase == .done }) of "
            + "\(nodes.count.counted("node")) "
            + "upgraded" + (obstacle.map { "; \($0)" } ?? "")
    }
}

struct RolloutStart: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "start", abstract: "Start a rollout.",
        discussion: """
            Example: glustercli rollout start
            Each node in turn waits for pending heals, stops its bricks, runs \
            /etc/gd2/upgrade-glusterfs if it exists, and starts its bricks again.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "Alias for --dry-run.") var checkOnly = false

    func run() async throws {
        try await running {
            try await common.send(
                API.rolloutStart(), isPlan: change.dryRun || checkOnly,
                prompt: "Upgrade GlusterFS and restart the bricks on all nodes, one node at a time?"
            )
        }
    }
}

struct RolloutStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the rollout's progress and what it is waiting for.",
        discussion: "Example: glustercli rollout status --wait")
    @OptionGroup var common: CommonOptions
    @Flag(help: "Wait until the rollout finishes or stops. Fails if any node was not upgraded.")
    var wait = false

    func run() async throws {
        try await running {
            var info = try await common.client.get(API.rolloutStatus())
            var reported = ""
            while wait, info.state == .running {
                if info.summary != reported { writeError(info.summary) }
                reported = info.summary
                try await Task.sleep(for: .seconds(2))
                info = try await common.client.get(API.rolloutStatus())
            }
            try common.show(info)
            if wait, info.state != .done {
                throw GD2Error(.conflict, "the rollout did not complete")
            }
        }
    }
}

struct RolloutPause: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pause", abstract: "Pause the rollout after the current node.",
        discussion: "Example: glustercli rollout pause")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running { try await common.send(API.rolloutPause(), isPlan: change.dryRun) }
    }
}

struct RolloutResume: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume", abstract: "Resume a paused rollout, or retry the node that failed.",
        discussion: "Example: glustercli rollout resume")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running { try await common.send(API.rolloutResume(), isPlan: change.dryRun) }
    }
}

struct RolloutStop: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stop", abstract: "Stop the rollout without upgrading the remaining nodes.",
        discussion: """
            Example: glustercli rollout stop
            An upgrade that is in progress finishes first. A node whose upgrade failed stays in \
            maintenance mode.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running { try await common.send(API.rolloutStop(), isPlan: change.dryRun) }
    }
}
