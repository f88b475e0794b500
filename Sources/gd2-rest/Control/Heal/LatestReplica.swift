import Feature
import GD2Error
import GlusterModel
import VolumeData
import VolumeOptions

/// Chooses the source brick for `latest-mtime`.
///
/// The ctime feature keeps the times in an extended attribute. glfsheal's first lookup finds that
/// the attribute differs, and copies one replica's mtime to all (GlusterFS afr-common.c,
/// `afr_can_start_metadata_self_heal`). The times must therefore be read before glfsheal runs.
enum LatestReplica {
    /// Returns a brick index, or nil if glfsheal must decide.
    static func find(_ spec: SplitBrainSpec, in volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error) -> Int?
    {
        // Without the feature, the attribute is outdated.
        guard volume.options["features.ctime"].flatMap(OptionKind.bool) != false else { return nil }
        let answers = await core.query(
            HealCalls.replicas, spec, on: Set(volume.topology.bricks.map(\.peer)))
        var replicas: [Int: FileReplica] = [:]
        for case .success(let found) in answers.values { replicas.merge(found) { $1 } }
        // Other sets can have a link file with the same name.
        let sets = volume.topology.subvolumes.filter { set in
            set.contains { replicas[$0.index]?.accused.isEmpty == false }
        }
        guard let set = sets.first, sets.count == 1 else { return nil }
        for brick in set {
            // An older node responds with a conflict.
            if case .failure(let error) = answers[brick.peer], error.code != .conflict {
                throw GD2Error(
                    error.code,
                    "cannot read the mtime on \(core.place(of: brick)): \(error.message)"
                )
            }
        }
        return choose(among: set.filter { !$0.isArbiter }.map(\.index), replicas)
    }

    /// Returns nil for a tie, and unless only the contents differ. The lookup changes no times if
    /// the GFIDs differ or a change to the metadata is pending.
    static func choose(among bricks: [Int], _ replicas: [Int: FileReplica]) -> Int? {
        let all = bricks.compactMap { replicas[$0] }
        guard all.count == bricks.count, Set(all.map(\.gfid)).count == 1,
            !all.contains(where: { $0.hasPendingMetadata || $0.mtime.isEmpty })
        else { return nil }
        let time = all.map(\.mtime).max { $0.lexicographicallyPrecedes($1) }
        let latest = bricks.filter { replicas[$0]?.mtime == time }
        // Bricks that were on the same side of a partition have the same contents.
        let isTie = latest.contains { brick in
            latest.contains { $0 != brick && replicas[brick]?.accused.contains($0) == true }
        }
        return isTie || latest.count == bricks.count ? nil : latest.first
    }
}
