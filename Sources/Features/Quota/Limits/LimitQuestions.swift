import BrickFormat
import EventLoops
import Feature
import GD2Error
import GlusterModel
import GlusterRPC
import HostSystem
import NIOCore

/// What gd2-rest asks a node about the directories of a volume that it has bricks of.
enum LimitQuestions {
    struct Place: Hashable, Sendable, Codable {
        var volume: VolumeID
        var path: String
    }

    struct Wish: Hashable, Sendable, Codable {
        var volume: VolumeID
        /// By gfid.
        var limits: [String: QuotaLimits]
    }

    struct Directories: Hashable, Sendable, Codable {
        var volume: VolumeID
        var gfids: [String]
    }

    /// What a directory holds on all bricks together.
    struct Usage: Hashable, Sendable, Codable {
        /// Absent where the quota daemon does not know it.
        var path: String?
        var size: Int64
        var files: Int64
        var directories: Int64
    }

    /// The gfid of a directory; empty: there is none.
    static let find = NodeQuery<Place, String>("quota.find")
    /// Gives the gfids that failed, with the reason.
    static let apply = NodeAction<Wish, [String: String]>("quota.apply")
    static let usage = NodeQuery<Directories, [String: Usage]>("quota.usage")

    static let handlers = [
        NodeHandler(find) { place, node throws(GD2Error) in
            let volume = try await known(place.volume, node)
            // An offline brick may still have a directory that was deleted or replaced.
            let (bricks, online) = (
                volume.bricks(of: node.peer), await node.onlineBricks(of: volume)
            )
            let current = bricks.filter { online.contains($0.index) }
            return try await gfid(
                of: place.path, on: (current.isEmpty ? bricks : current).map(\.path))
        },
        NodeHandler(apply) { wish, node throws(GD2Error) in
            try await apply(wish.limits, to: known(wish.volume, node), node)
        },
        NodeHandler(usage) { asked, node throws(GD2Error) in
            try await usage(of: asked.gfids, in: known(asked.volume, node), node)
        },
    ]

    static let diskWait = TimeAmount.seconds(8)

    /// Returns the GFID of `path` from the first brick that has it, or "" if no brick does.
    static func gfid(of path: String, on bricks: [BrickPath]) async throws(GD2Error) -> String {
        var failures: [String] = []
        for brick in bricks {
            let found = await blocking(within: diskWait) {
                Result { () throws(FileError) in try BrickDirectories(brick).gfid(of: path) }
            }
            switch found {
            case .success(let gfid)?: if !gfid.isEmpty { return gfid }
            case .failure(let error)?: failures.append("\(error)")
            case nil: failures.append("\(brick): timed out")
            }
        }
        if failures.count < bricks.count { return "" }
        throw GD2Error(.unavailable, "cannot read any brick (\(failures.joined(separator: "; ")))")
    }

    private static func known(
        _ id: VolumeID, _ node: any NodeTools
    ) async throws(GD2Error) -> Volume {
        let volume = try await node.knownVolume(id)
        return volume
    }

    /// A brick that is still being healed may not have a directory yet.
    static func apply(
        _ limits: [String: QuotaLimits], to volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) -> [String: String] {
        let bricks = volume.bricks(of: node.peer).map { BrickDirectories($0.path) }
        let placed = await blocking(within: diskWait) {
            limits.reduce(into: [String: QuotaLimits]()) { placed, item in
                var limits = item.value
                if let path = bricks.lazy.compactMap({ $0.path(of: item.key) }).first {
                    limits.path = path
                }
                placed[item.key] = limits
            }
        }
        guard let placed else {
            throw GD2Error(.timedOut, "the disks of \(volume.name) do not answer")
        }
        return try await node.run(
            DirectoryLimits.question, placed, on: DirectoryLimits.mount(volume))
    }

    static func usage(
        of gfids: [String], in volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) -> [String: Usage] {
        let procedure = GlusterProcedure(
            program: LimitQuestion.program, version: LimitQuestion.version,
            number: LimitQuestion.procedure)
        let name = "\(volume.head.volfileName)"
        // quotad rejects the call for a deleted directory, and all calls while it is starting.
        // Querying the root as well distinguishes the two cases.
        let answers = try await node.callSocket(
            LimitQuestion.socket, procedure,
            (gfids + [BrickDirectories.root]).map { LimitQuestion.request(gfid: $0, volume: name) })
        var found: [String: Usage] = [:]
        for (gfid, answer) in zip(gfids, answers) {
            guard let dict = (try? LimitQuestion.answer(answer)) ?? nil else { continue }
            found[gfid] = Usage(dict)
        }
        return found
    }
}

extension LimitQuestions.Usage {
    /// marker-quota-helper.h: three numbers in network order.
    init?(_ dict: GlusterDict) {
        guard let bytes = dict.values["trusted.glusterfs.quota.size"], bytes.count >= 24 else {
            return nil
        }
        let numbers = (0..<3).map { place in
            bytes[8 * place..<8 * place + 8].reduce(Int64(0)) { $0 << 8 | Int64($1) }
        }
        // Deletions that are being counted may make it negative for a moment.
        (size, files, directories) = (max(0, numbers[0]), max(0, numbers[1]), max(0, numbers[2]))
        path = dict.text("glusterfs.ancestry.path")
    }
}
