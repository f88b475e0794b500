import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import Transaction

/// The block volumes of the cluster. Changes are serialized, so that space is never allocated
/// twice.
struct BlockVolumeRegistry: Sendable {
    let core: any VolumeCore
    let call: RouteCall

    func all() async throws(GD2Error) -> [BlockVolumeInfo] {
        let hosts = Set(try await core.takenNames(BlockImage.feature).values)
        var found: [BlockVolumeInfo] = []
        for volume in try await core.volumes() where hosts.contains(volume.id) {
            found += try await images(in: volume).values.map { $0.info(in: volume) }
        }
        return found.sorted { $0.name < $1.name }
    }

    func known(_ name: String) async throws(GD2Error) -> (BlockImage, Volume) {
        if let found = try await find(name) { return found }
        throw GD2Error(
            .notFound, "block volume \(name.prefix(130)) does not exist; see glustercli block list")
    }

    // MARK: Create

    func create(_ request: BlockVolumeCreateReq) async throws(GD2Error) -> BlockVolumeInfo {
        let image = try BlockImage(request)
        return try await core.exclusively(BlockImage.feature) {
            if let volume = try await host(ofSame: image, request) { return image.info(in: volume) }
            var volume: Volume
            switch try await BlockHosting.choose(for: image, request, core) {
            case .existing(let found): volume = found
            case .new(let wanted): volume = try await core.create(wanted, for: call)
            }
            if volume.head.state != .started {
                try await core.setStarted(true, volume, for: call)
                volume = try await core.volume("\(volume.id)")
            }
            let change = FeatureChange(
                operation: "create-block-volume",
                steps: [try await step(.createImage, image, volume)],
                records: [image.name: Array(try JSONEncoder().encode(image))], taken: [image.name])
            try await core.execute(change, BlockImage.feature, of: volume, for: call)
            return image.info(in: volume)
        }
    }

    func planCreate(_ request: BlockVolumeCreateReq) async throws(GD2Error) -> DryRunInfo {
        let image = try BlockImage(request)
        guard try await host(ofSame: image, request) == nil else { return DryRunInfo(changes: []) }
        let place: String
        var losses: [PendingChange] = []
        switch try await BlockHosting.choose(for: image, request, core) {
        case .existing(let volume): place = "volume \(volume.name)"
        case .new(let wanted):
            place = "a new \(ByteSize.text(wanted.size ?? 0)) hosting volume"
            losses = try await DevicePlanner.plan(.create(wanted), core).losses
        }
        let creation = PendingChange(
            .create, "block/\(image.name)",
            "block volume \(image.name) would be created in \(place)")
        return DryRunInfo(changes: [creation] + losses)
    }

    /// Lets a repeated request succeed, as CSI requires.
    private func host(ofSame image: BlockImage, _ request: BlockVolumeCreateReq)
        async throws(GD2Error) -> Volume?
    {
        guard let (old, volume) = try await find(image.name) else { return nil }
        guard old == image, ["", "\(volume.name)"].contains(request.hostingVolume ?? "") else {
            throw GD2Error(
                .conflict,
                "block volume \(old.name) (\(ByteSize.text(old.bytes)), \(old.format.rawValue)) "
                    + "already exists in volume \(volume.name); choose a different name"
            )
        }
        return volume
    }

    // MARK: Delete

    func delete(_ name: String) async throws(GD2Error) {
        try await core.exclusively(BlockImage.feature) {
            let (image, volume) = try await deletable(name)
            let change = FeatureChange(
                operation: "delete-block-volume",
                steps: [try await step(.deleteImage, image, volume)], records: [name: nil],
                released: [name])
            try await core.execute(change, BlockImage.feature, of: volume, for: call)
            guard BlockHosting.isAutomatic(volume), try await images(in: volume).isEmpty,
                (try? await core.sendToAny(BlockCalls.isEmpty, volume.id, of: volume)) == true
            else { return }
            // A volume that has other dependents is reused for the next request.
            guard let plan = try? await core.effects(of: .volume(volume, .delete)),
                plan.losses.isEmpty
            else { return }
            try? await core.discard(volume, for: call)
        }
    }

    func planDelete(_ name: String) async throws(GD2Error) -> DryRunInfo {
        let (_, volume) = try await deletable(name)
        let isLast = try await images(in: volume).count == 1 && BlockHosting.isAutomatic(volume)
        return DryRunInfo(
            changes: [
                PendingChange(.delete, "block/\(name)", "block volume \(name) would be deleted")
            ],
            notes: isLast
                ? [
                    "volume \(volume.name) hosts no other block volumes and would also be deleted, "
                        + "unless it has snapshots, other dependents or other files"
                ] : [])
    }

    private func deletable(_ name: String) async throws(GD2Error) -> (BlockImage, Volume) {
        let (image, volume) = try await known(name)
        return (image, try await core.startedVolume("\(volume.id)"))
    }

    // MARK: Helpers

    private func find(_ name: String) async throws(GD2Error) -> (BlockImage, Volume)? {
        guard let id = try await core.takenNames(BlockImage.feature)[name] else { return nil }
        let volume = try await core.volume("\(id)")
        return try await images(in: volume)[name].map { ($0, volume) }
    }

    private func images(in volume: Volume) async throws(GD2Error) -> [String: BlockImage] {
        try await core.records(BlockImage.self, BlockImage.feature, of: volume)
    }

    /// Returns a step for any one of the volume's nodes that can run it.
    private func step(_ name: StepName, _ image: BlockImage, _ volume: Volume) async throws -> Step
    {
        let peer = try await core.sendToAny(
            BlockCalls.ready, name == .createImage ? image.format : .raw, of: volume)
        return Step(
            name: name, peer: peer,
            arguments: BrickArguments(
                volume: volume.id, name: volume.name, bricks: [], flags: BrickFlags()),
            input: try JSONValue(encoding: image))
    }
}
