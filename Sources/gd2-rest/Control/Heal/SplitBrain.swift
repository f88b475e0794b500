import Feature
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// Ends split brains by the copy that an administrator chooses. GlusterFS's own glfsheal does it,
/// which takes the locks that clients respect (heal/src/glfs-heal.c).
enum SplitBrain {
    static func replicated(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Volume {
        let volume = try await HealRoutes.healed(call, core)
        guard case .replicate = volume.topology.layout else {
            throw GD2Error(
                .invalid,
                "volume \(volume.name) is not replicated: only copies can be in split brain")
        }
        return volume
    }

    static func resolve(
        _ body: SplitBrainReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> SplitBrainInfo {
        let (volume, wish) = try await wish(body, call, core)
        let bricks = await HealRoutes.info(of: volume, core)
        // Any node can do it; one without a running brick may be cut off.
        let brick = zip(volume.topology.bricks, bricks).first { $1.isConnected }?.0
        guard let peer = brick?.peer else {
            throw GD2Error(.unavailable, "no brick of volume \(volume.name) is online")
        }
        let wasSplit = await isSplit(wish.file, of: volume, bricks, core)
        let answer = await core.perform(HealCalls.splitBrain, wish, on: [peer])[peer]
        guard let answer else {
            throw GD2Error(.unavailable, "\(core.peerName(peer)) did not answer")
        }
        let what = "\(wish.file ?? "volume \(volume.name)") was not healed"
        do throws(GD2Error) { return try answer.get() } catch {
            if wasSplit, error.message.contains(notSplit) { return SplitBrainInfo(isHealed: true) }
            throw GD2Error(error.code, "\(what): \(error.message)")
        }
    }

    /// What GlusterFS says at the end, too, when it has healed the contents and the attributes of
    /// the file were not in split brain (afr-self-heal-common.c, afr_dict_contains_heal_op).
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
        let (volume, wish) = try await wish(body, call, core)
        let copy =
            switch wish.choice {
            case .latestMtime: "the copy that was changed last"
            case .biggerFile: "the largest copy"
            case .sourceBrick: "the copy of \(body.hostname ?? ""):\(body.brickname ?? "")"
            }
        return DryRunInfo(changes: [
            PendingChange(
                .set, "volume/\(volume.name)",
                "\(copy) of \(wish.file ?? "each file in split brain") would replace the others")
        ])
    }

    private static func wish(
        _ body: SplitBrainReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, SplitBrainWish) {
        let volume = try await replicated(call, core)
        let word = call.parameters["operation"]?.lowercased() ?? ""
        guard let choice = SplitBrainChoice(rawValue: word) else {
            throw GD2Error(
                .invalid,
                "\"\(word)\" is not known: use latest-mtime, bigger-file or source-brick")
        }
        var wish = SplitBrainWish(volume: volume.id, choice: choice)
        wish.file = try body.filename.map(file)
        if choice == .sourceBrick {
            let place = BrickReq(peerid: body.hostname ?? "", path: body.brickname ?? "")
            wish.brick = try await core.bricks([place], of: volume).first?.index
        } else if wish.file == nil {
            throw GD2Error(.invalid, "name the file that is to be healed")
        }
        return (volume, wish)
    }

    /// `/dir/file`, `gfid:ID` or, as lists show it, `<gfid:ID>`.
    static func file(_ text: String) throws(GD2Error) -> String {
        if text.hasPrefix("/") { return text }
        let id =
            text.hasPrefix("<") && text.hasSuffix(">") ? String(text.dropFirst().dropLast()) : text
        guard id.hasPrefix("gfid:"), id.utf8.count == 41 else {
            throw GD2Error(
                .invalid,
                "file \"\(text)\" has to begin with /, from the volume's root, or be gfid:ID")
        }
        return id
    }
}
