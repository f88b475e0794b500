import Feature
import FeatureAPI
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI

enum TrashRoutes {
    private static let keepSecondsMax = 365 * 86_400

    static let all = [list, empty, configure]

    private static let list = API.trashList.read { _, core in
        let survey = await FormerSurvey(of: try await core.allPeers(), core)
        let existing = Set(try await core.volumes().map(\.id))
        let policy = try await TrashPolicy(core)
        var bricks: [TrashInfo.Brick] = []
        for (peer, volume) in survey.records {
            for entry in volume.trash {
                var brick = TrashInfo.Brick(
                    volume: "\(volume.name)", volumeID: "\(volume.id)",
                    brick: "\(core.peerName(peer)):\(entry.brick.path)",
                    size: entry.brick.space?.bytes ?? 0, since: entry.since,
                    volumeDeleted: !existing.contains(volume.id))
                brick.expires = entry.since &+ Int64(policy.seconds(for: entry))
                bricks.append(brick)
            }
        }
        return TrashInfo(
            bricks: bricks.sorted {
                ($0.volume, $0.since, $0.brick) < ($1.volume, $1.since, $1.brick)
            },
            keepSeconds: policy.keepSeconds,
            unreachable: survey.failures.keys.map(core.peerName).sorted())
    }

    private static let empty = API.trashEmpty.change(
        plan: { request, _, core in
            let survey = try await selected(request, core)
            var changes: [PendingChange] = survey.records.flatMap { peer, volume in
                volume.trash.map { entry in
                    let place = "\(core.peerName(peer)):\(entry.brick.path)"
                    return PendingChange.loss(
                        of: "brick/\(place)",
                        "brick \(place) of volume \(volume.name) would be deleted, including all "
                            + "its files")
                }
            }
            for node in survey.failures.keys.map(core.peerName).sorted() {
                let text =
                    "cannot list the trash on \(node); if the node responds in time, bricks "
                    + "that are not listed here may also be deleted"
                changes.append(.loss(of: "trash/\(node)", text))
            }
            return DryRunInfo(changes: changes)
        },
        answer: { request, _, core in
            let survey = try await selected(request, core)
            for (peer, volume) in survey.records {
                try await core.purgeTrash(volume.trash.map(\.brick.id), on: peer)
            }
            guard !survey.failures.isEmpty else { return }
            let names = survey.failures.keys.map(core.peerName).sorted().joined(separator: ", ")
            throw GD2Error(
                .unavailable,
                "cannot empty the trash on unreachable nodes (\(names)); the trash was emptied "
                    + "on all other nodes. Run the command again when all nodes are reachable"
            )
        })

    private static func selected(_ request: TrashEmptyReq, _ core: any VolumeCore)
        async throws(GD2Error) -> FormerSurvey
    {
        var survey = await FormerSurvey(of: try await core.allPeers(), core)
        guard let name = request.volume else { return survey }
        survey.records.removeAll {
            $1.trash.isEmpty || "\($1.name)" != name && $1.id != VolumeID(name)
        }
        guard survey.records.isEmpty, survey.failures.isEmpty else { return survey }
        throw GD2Error(
            .notFound,
            "the trash contains no bricks from volume \(name.prefix(130)); "
                + "see glustercli trash list")
    }

    private static let configure = API.trashConfigure.change(
        plan: { request, _, core in
            try await planRetention(request, core, now: Int64(Date().timeIntervalSince1970))
        },
        answer: { request, _, core in
            try await TrashConfig.table.set(TrashConfig.key, valid(request), core)
        })

    static func planRetention(_ request: TrashConfig, _ core: any VolumeCore, now: Int64)
        async throws -> DryRunInfo
    {
        let new = try valid(request).keepSeconds
        let old = try await TrashPolicy(core)
        var changes: [PendingChange] = []
        if new != old.keepSeconds {
            let text = "the trash would keep deleted bricks for \(new) seconds"
            changes.append(PendingChange(.set, "trash", text))
        }
        guard new < old.keepSeconds || !old.isCurrent else { return DryRunInfo(changes: changes) }
        let survey = await FormerSurvey(of: try await core.allPeers(), core)
        for (peer, volume) in survey.records {
            for entry in volume.trash where new < old.seconds(for: entry) {
                let place = "\(core.peerName(peer)):\(entry.brick.path)"
                let left = entry.since + Int64(new) - now
                let time = left > 0 ? "in \(left.durationText)" : "immediately"
                let text =
                    "brick \(place) of volume \(volume.name) would be deleted \(time), including "
                    + "all its files"
                changes.append(.loss(of: "brick/\(place)", text))
            }
        }
        for node in survey.failures.keys.map(core.peerName).sorted() where new < old.keepSeconds {
            let text = "cannot list the trash on \(node); any bricks in it would expire earlier"
            changes.append(.loss(of: "trash/\(node)", text))
        }
        return DryRunInfo(changes: changes)
    }

    private static func valid(_ config: TrashConfig) throws(GD2Error) -> TrashConfig {
        guard (0...keepSecondsMax).contains(config.keepSeconds) else {
            throw GD2Error(.invalid, "invalid trash retention time: expected 0 to 365 days")
        }
        return config
    }
}
