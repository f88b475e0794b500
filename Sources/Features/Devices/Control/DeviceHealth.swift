import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

/// Reports devices that are nearly full or have failed, under the first volume on each device.
struct DeviceHealth {
    private typealias Advice = (next: String, remedy: Remedy)

    private static let highPercent = 80
    static let fullPercent = 95

    private let entry: DeviceInventory.Entry
    private let inventory: DeviceInventory
    private let core: any VolumeCore

    static let healthCheck = HealthCheck(
        "devices", codes: ["DEVICE_FAILED", "DEVICE_FILLS"], examine: DeviceHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let volumes = try await core.volumes()
        guard volumes.contains(where: { $0.topology.capacity != nil }) else { return [] }
        var inventory = try await DeviceInventory(core)
        let used = inventory.entries.values.filter { !$0.bricks.isEmpty }
        for (key, usage) in await core.deviceUsage(of: used.map(\.device)) {
            inventory.entries[key]?.usage = usage
        }
        return await inventory.sorted.gather { [inventory] entry in
            let health = DeviceHealth(entry: entry, inventory: inventory, core: core)
            return await health.finding().map { [$0] } ?? []
        }
    }

    /// The arguments that identify the device in a command.
    private var arguments: String { "\(entry.node.shellWord) \(entry.device.path.shellWord)" }
    private var showCommand: String { "glustercli device show \(arguments)" }

    private func finding() async -> FeatureFinding? {
        let volumes = Set(entry.bricks.map(\.volume))
        guard let volume = volumes.min(), let usage = entry.usage else { return nil }
        let others = volumes.count - 1
        let disk = (usage.disk ?? entry.device.disk).map { " (\($0))" } ?? ""
        let device =
            "device \(entry.name)\(disk)"
            + (others == 0 ? "" : " (shared with \(others.counted("other volume")))")
        let seen = usage.isKnown ? usage.problem : nil
        if let problem = seen ?? (entry.device.state == .failed ? "it is marked as failed" : nil) {
            let advice = failureAdvice()
            var finding = FeatureFinding(
                code: "DEVICE_FAILED", isError: true, volume: volume,
                why: "\(device) is unusable: \(problem)", next: advice.next,
                remedy: advice.remedy)
            finding.bricks = Set(entry.bricks.map(\.brick.id))
            return finding
        }
        guard usage.isKnown else {
            guard usage.didQueryFail == true || !isNodeDown else {
                return FeatureFinding.skipped(volume)
            }
            return FeatureFinding.notChecked(
                "the usage of device \(entry.device.path)", of: volume, on: entry.node,
                cause: usage.problem ?? "no usage was reported", command: showCommand)
        }
        guard usage.percent >= Self.highPercent else { return nil }
        let advice = await spaceAdvice()
        return FeatureFinding(
            code: "DEVICE_FILLS", isError: usage.percent >= Self.fullPercent, volume: volume,
            why: "\(device) is \(usage.percent)% full", next: advice.next, remedy: advice.remedy)
    }

    /// True if the node should run bricks but runs none, which is reported in a separate finding.
    private var isNodeDown: Bool {
        let bricks = inventory.entries.values.filter { $0.device.peer == entry.device.peer }
            .flatMap(\.bricks).filter { inventory.volumes[$0.volume]?.isUp($0.brick) == true }
        return !bricks.isEmpty
            && !bricks.contains { name, brick in
                inventory.volumes[name].map { core.reportedOnline(of: $0).contains(brick.id) }
                    == true
            }
    }

    private func failureAdvice() -> Advice {
        let mount = "reconnect or remount the disk"
        let moves = evacuation(as: .failed)
        let canHeal = moves.contains {
            $0.volume.topology.layout != .distribute && isRestOfSetOnline($0.brick, of: $0.volume)
        }
        if canHeal, entry.usage?.problem != nil, moves.contains(where: { $0.to == nil }) {
            return (
                "\(mount), or put a new disk in its place and run",
                Remedy.moveBricks(on: entry.node, with: "device replace \(arguments)")
            )
        }
        if entry.usage?.problem == nil, moves.contains(where: { $0.to == nil }) {
            return (
                "put a new disk in its place and run glustercli device replace \(arguments); "
                    + "if the old disk is sound, enable the device instead",
                Remedy(command: "glustercli device set \(arguments) --state enabled")
            )
        }
        let recovery =
            "\(mount). If the disk is dead, put a new disk in its place and see glustercli device "
            + "replace \(arguments) --dry-run. To check the device, run"
        if let move = moves.first(where: { $0.to == nil }) {
            return (
                "the brick of volume \(move.volume.name) cannot be rebuilt on another device "
                    + "(\(move.blocker ?? "")); \(recovery)",
                Remedy(command: showCommand)
            )
        }
        if let move = moves.first(where: { !isRestOfSetOnline($0.brick, of: $0.volume) }) {
            return (
                "other bricks of volume \(move.volume.name) are offline, "
                    + "so this disk may have the only current copy of some files; "
                    + recovery, Remedy(command: showCommand)
            )
        }
        return (
            "\(mount), or rebuild its bricks on other devices",
            Remedy.moveBricks(on: entry.node, with: "device remove \(arguments) --failed")
        )
    }

    private func isRestOfSetOnline(_ brick: Brick, of volume: Volume) -> Bool {
        let online = core.reportedOnline(of: volume)
        let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
        return set.allSatisfy { $0 == brick || online.contains($0.id) }
    }

    private func spaceAdvice() async -> Advice {
        if let volume = await largestInTrash() {
            return (
                "old bricks of volume \(volume.name) are using space in gd2's brick trash; "
                    + "if you no longer need their files, run",
                Remedy.emptyTrash(ofVolumeID: "\(volume.id)")
            )
        }
        // A move helps only if the target stays below the threshold even when its bricks fill up.
        let hasCapacity = evacuation(as: .disabled).allSatisfy { move in
            guard let to = move.to else { return false }
            let allocated = Int(min(100 * to.share() * to.device.overcommit, 100))
            return max(allocated, to.usage?.percent ?? 0) < Self.highPercent
        }
        guard hasCapacity else {
            return (
                "check the device's usage, then delete snapshots or files, or add a larger device",
                Remedy(command: showCommand)
            )
        }
        return (
            "delete snapshots or files, or move the bricks to devices with more space",
            Remedy.moveBricks(on: entry.node, with: "device evacuate \(arguments)")
        )
    }

    /// The volume whose bricks in the trash are allocated the most space on this device.
    private func largestInTrash() async -> FormerVolume? {
        func bytes(_ volume: FormerVolume) -> UInt64 {
            let spaces = volume.trash.compactMap(\.brick.space)
            return spaces.filter { $0.device == entry.device.path }.reduce(0) { $0 &+ $1.bytes }
        }
        let volumes = await FormerSurvey(of: [entry.device.peer], core).records.map(\.volume)
        return volumes.filter { bytes($0) > 0 }.max { bytes($0) < bytes($1) }
    }

    /// The moves that would empty the device if it had this state.
    private func evacuation(as state: Device.State) -> [MovePlan.Move] {
        var inventory = inventory
        inventory.entries[entry.device.key]?.device.state = state
        return MovePlan([entry.device.key: MoveOrder()], inventory).moves
    }
}
