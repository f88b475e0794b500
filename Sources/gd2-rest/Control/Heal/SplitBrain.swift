import Feature
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// Resolves split brain from the replica that an administrator chooses. GlusterFS's glfsheal does
/// the work, because it takes the locks that clients respect (heal/src/glfs-heal.c).
enum SplitBrain {
    static func replicated(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Volume {
        let volume = try await HealRoutes.healed(call, core)
        guard case .replicate = volume.topology.layout else {
            throw GD2Error(
                .invalid,
                "volume \(volume.name) is not replicated; split brain can occur only in "
                    + "replicated volumes"
            )
        }
        return volume
    }

    static func resolve(
        _ body: SplitBrainReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> SplitBrainInfo {
        let (volume, spec) = try await spec(body, call, core)
        let bricks = await HealRoutes.info(of: volume, core)
        // Any node could do this, but a node without a running brick may be disconnected.
        let brick = zip(volume.topology.bricks, bricks).first { $1.isConnected }?.0
        guard let peer = brick?.peer else {
            throw GD2Error(
                .unavailable,
                "cannot resolve split brain: all bricks of volume \(volume.name) are offline")
        }
        let wasSplit = await isSplit(spec.file, of: volume, bricks, core)
        let answer = try await heal(spec, of: volume, on: peer, core)
        guard let answer else {
            throw GD2Error(
                .unavailable, "cannot resolve split brain: \(core.peerName(peer)) is unreachable")
        }
        let what = "cannot heal \(spec.file ?? "volume \(volume.name)")"
        do throws(GD2Error) { return try answer.get() } catch {
            if wasSplit, error.message.contains(notSplit) { return SplitBrainInfo(isHealed: true) }
            throw GD2Error(error.code, "\(what): \(error.message)")
        }
    }

    private static func heal(
        _ spec: SplitBrainSpec, of volume: Volume, on peer: PeerID, _ core: any VolumeCore
    ) async throws(GD2Error) -> Result<SplitBrainInfo, GD2Error>? {
        if spec.choice == .latestMtime,
            let source = try await LatestReplica.find(spec, in: volume, core)
        {
            var chosen = spec
            (chosen.choice, chosen.brick) = (.sourceBrick, source)
            let answer = await core.perform(HealCalls.splitBrain, chosen, on: [peer])[peer]
            // A source brick with an IPv6 address is invalid.
            guard case .failure(let error) = answer, error.code == .invalid else { return answer }
        }
        return await core.perform(HealCalls.splitBrain, spec, on: [peer])[peer]
    }

    /// GlusterFS also reports this after healing a file's contents if its attributes were not in
    /// split brain (afr-self-heal-common.c, afr_dict_contains_heal_op).
    private static let notSplit = "File not in split-brain"

    private static func isSplit(
        _ file: String?, of volume: Volume, _ bricks: [BrickHealInfo], _ core: any VolumeCore
    ) async -> Bool {
        guard let file else { return false }
        let judge = await HealSurvey.judge(volume, bricks, core)
        return volume.topology.bricks.contains { brick in
            judge.splitBrains(of: brick.index).contains { entry in
                entry.path == file || "gfid:\(entry.gfid)" == file
            }
        }
    }

    static func plan(
        _ body: SplitBrainReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (volume, spec) = try await spec(body, call, core)
        let copy =
            switch spec.choice {
            case .latestMtime: "the most recently modified copy"
            case .biggerFile: "the largest copy"
            case .sourceBrick: "the copy on \(body.hostname ?? ""):\(body.brickname ?? "")"
            }
        return DryRunInfo(changes: [
            PendingChange(
                .set, "volume/\(volume.name)",
                "\(spec.file ?? "each file in split brain") would be healed from \(copy), "
                    + "overwriting the other copies"
            )
        ])
    }

    private static func spec(
        _ body: SplitBrainReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, SplitBrainSpec) {
        let volume = try await replicated(call, core)
        let word = call.parameters["operation"]?.lowercased() ?? ""
        guard let choice = SplitBrainChoice(rawValue: word) else {
            throw GD2Error(
                .invalid,
                "unknown split-brain policy \"\(word)\"; use latest-mtime, bigger-file or "
                    + "source-brick"
            )
        }
        var spec = SplitBrainSpec(volume: volume.id, choice: choice)
        spec.file = try body.filename.map(file)
        if choice == .sourceBrick {
            let place = BrickReq(peerid: body.hostname ?? "", path: body.brickname ?? "")
            spec.brick = try await core.bricks([place], of: volume).first?.index
        } else if spec.file == nil {
            throw GD2Error(.invalid, "specify the file to heal")
        }
        return (volume, spec)
    }

    /// Accepts `/dir/file`, `gfid:ID`, or `<gfid:ID>` as shown in heal listings.
    static func file(_ text: String) throws(GD2Error) -> String {
        if text.hasPrefix("/") { return text }
        let id =
            text.hasPrefix("<") && text.hasSuffix(">") ? String(text.dropFirst().dropLast()) : text
        guard id.hasPrefix("gfid:"), id.utf8.count == 41 else {
            throw GD2Error(
                .invalid,
                "invalid file \"\(text)\": expected gfid:ID, or a path from the volume's root "
                    + "that starts with /"
            )
        }
        return id
    }
}
