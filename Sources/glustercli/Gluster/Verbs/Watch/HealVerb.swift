import CLIClient
import CLICommands
import GD2Error
import RESTAPI

/// `volume heal`, with the phrases of GlusterFS's cli-rpc-ops.c (`gf_cli_heal_volume_cbk`) and
/// glusterd-volume-ops.c (`glusterd_op_stage_heal_volume`). With `--xml`, statistics print
/// text, as in glusterd. Changes print an XML result, which vdsm expects.
enum GlusterHeal {
    private static let usage =
        "<VOLNAME> [enable | disable | full |statistics [heal-count [replica "
        + "<HOSTNAME:BRICKNAME>]] |info [summary | split-brain] |split-brain {bigger-file <FILE> "
        + "| latest-mtime <FILE> |source-brick <HOSTNAME:BRICKNAME> [<FILE>]} "
        + "|granular-entry-heal {enable | disable}]"

    static let verb = GlusterVerb(
        name: "volume heal", usage: usage,
        summary: "self-heal commands on volume specified by <VOLNAME>", least: 1,
        failsUnderXML: true
    ) { arguments, cluster in
        let given = try GlusterArguments(arguments, cluster.call)
        guard let action = try? HealAction(given.arguments(from: 1)) else {
            throw SyntaxRefusal()
        }
        return try await run(action, given, cluster)
    }

    private static func run(
        _ action: HealAction, _ given: GlusterArguments, _ cluster: GlusterCluster
    ) async throws -> Reply? {
        switch action {
        case .entries: return try await GlusterHealInfo.show(.entries, action, given, cluster)
        case .summary: return try await GlusterHealInfo.show(.summary, action, given, cluster)
        case .splitBrains:
            return try await GlusterHealInfo.show(.splitBrain, action, given, cluster)
        case .choose(let choice, let body):
            try await GlusterHealInfo.resolve(choice, body, given, cluster)
            return nil
        case .file: return try await given.show(action.operation(on: given.name))
        case .statistics:
            return try await gather("crawl statistics", on: given.name, cluster) {
                let crawls = try await cluster.get(API.healStatistics(given.name))
                return HealAction.text(of: crawls)
            }
        case .counts: return try await showCounts(setOf: nil, given.name, cluster)
        case .setCounts(let brick): return try await showCounts(setOf: brick, given.name, cluster)
        case .start(let type) where type == "index" || type == "full":
            return try await launch(type, given, cluster)
        case .start(let type): return try await toggle(type, given, cluster)
        }
    }

    /// Prints statistics. glusterd's checks run only to explain a failure, because gd2 can also
    /// count entries on a dispersed volume, or while the self-heal daemon is off.
    private static func gather(
        _ subject: String, on name: String, _ cluster: GlusterCluster,
        _ body: () async throws -> String
    ) async throws -> Reply? {
        let reply = try await announce("Gathering \(subject)", on: name) {
            do { return try await body() } catch {
                try await requireDaemon(of: name, allowsDisperse: false, cluster)
                throw error
            }
        }
        try write(reply?.text ?? "")
        return nil
    }

    /// Runs `body`, and returns the line for its outcome followed by the text that it returns.
    private static func announce(
        _ operation: String, on name: String, _ body: () async throws -> String
    ) async throws -> Reply? {
        let start = "\(operation) on volume \(name) has been"
        return try await Refusal.prefixing("\(start) unsuccessful:\n") {
            let text = try await body()
            return Reply(text: "\(start) successful \n\(text)", xml: [])
        }
    }

    private static func launch(_ type: String, _ given: GlusterArguments, _ cluster: GlusterCluster)
        async throws -> Reply?
    {
        try await announce("Launching heal operation to perform \(type) self heal", on: given.name)
        {
            try await requireDaemon(of: given.name, allowsDisperse: true, cluster)
            do {
                try await given.run(HealAction.start(type).operation(on: given.name))
            } catch let error as GD2Error where error.code == .unavailable {
                throw Refusal(
                    "Glusterd Syncop Mgmt brick op 'Heal' failed. Please check glustershd log "
                        + "file for details.\n\(error.message)")
            }
            return "Use heal info commands to check status.\n"
        }
    }

    private static func toggle(_ type: String, _ given: GlusterArguments, _ cluster: GlusterCluster)
        async throws -> Reply?
    {
        if type == "granular-enable" { try await requireHealed(given.name, cluster) }
        let verb = type.hasSuffix("enable") ? "Enable" : "Disable"
        let subject = type.hasPrefix("granular") ? "granular entry heal" : "heal"
        return try await announce("\(verb) \(subject)", on: given.name) {
            _ = try await cluster.volume(given.name)
            try await given.run(HealAction.start(type).operation(on: given.name))
            return ""
        }
    }

    /// gd2-rest makes the same check. This one fails with glfsheal's phrases and exit statuses.
    private static func requireHealed(_ name: String, _ cluster: GlusterCluster) async throws {
        if let volume = try? await cluster.volume(name), volume.state == .created { return }
        let volume = try await GlusterHealInfo.volume(name, allowsDisperse: false, cluster)
        let bricks = try await cluster.get(API.selfHealInfoSummary(volume.id))
        guard bricks.allSatisfy(\.isConnected) else {
            throw GlusterHealInfo.failure(
                "One or more bricks could be down. Please execute the command again after "
                    + "bringing all bricks online and finishing any pending heals", status: 107,
                cluster)
        }
        guard bricks.allSatisfy({ $0.pendingEntries == 0 }) else {
            throw GlusterHealInfo.failure(
                "One or more entries need heal. Please execute the command again after there are "
                    + "no entries to be healed", status: 11, cluster)
        }
    }

    private static func showCounts(setOf brick: String?, _ name: String, _ cluster: GlusterCluster)
        async throws -> Reply?
    {
        let scope = brick == nil ? "" : " per replica"
        return try await gather("count of entries to be healed\(scope)", on: name, cluster) {
            let request = try API.selfHealInfoSummary(name).query("set-of", brick)
            return counts(try await cluster.get(request))
        }
    }

    static func counts(_ bricks: [BrickHealInfo]) -> String {
        bricks.map { (brick: BrickHealInfo) -> String in
            let count =
                brick.isConnected
                ? "Number of entries: \(brick.entriesText)"
                : "Status: Brick is not connected\nNo gathered input for this brick"
            return "\nBrick \(brick.name)\n\(count)\n"
        }.joined()
    }

    static func isReplicated(_ volume: VolumeInfo) -> Bool {
        volume.type == .replicate || volume.type == .distributedReplicate
    }

    private static func requireDaemon(
        of name: String, allowsDisperse: Bool, _ cluster: GlusterCluster
    ) async throws {
        let volume = try await cluster.volume(name)
        guard volume.state == .started else { throw Refusal("Volume \(name) is not started.") }
        let option =
            isReplicated(volume) ? "cluster.self-heal-daemon" : "cluster.disperse-self-heal-daemon"
        // glusterd also treats the daemon of a distributed volume as disabled.
        guard volume.type != .distribute, volume.options[option] != "off" else {
            throw Refusal(
                "Self-heal-daemon is disabled. Heal will not be triggered on volume \(name)")
        }
        guard allowsDisperse || isReplicated(volume) else {
            throw Refusal(
                "This command is supported for only volume of replicated type. Volume \(name) is "
                    + "not of type replicate")
        }
    }
}
