import BrickFormat
import EventLoops
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import GlusterRPC
import HostSystem
import NIOCore

/// Finds directories on this node's bricks, sets their limits and reports their usage.
enum LimitHandlers {
    static let all = [
        NodeHandler(LimitCalls.find) { place, node throws(GD2Error) in
            let volume = try await node.knownVolume(place.volume)
            // An offline brick may still have a directory that was deleted or replaced.
            let (bricks, online) = (
                volume.bricks(of: node.peer), await node.onlineBricks(of: volume)
            )
            let current = bricks.filter { online.contains($0.index) }
            return try await gfid(
                of: place.path, on: (current.isEmpty ? bricks : current).map(\.path))
        },
        NodeHandler(LimitCalls.missing) { query, node throws(GD2Error) in
            try await missing(query.gfids, in: node.knownVolume(query.volume), node)
        },
        NodeHandler(LimitCalls.apply) { spec, node throws(GD2Error) in
            try await batches.apply(spec.limits, to: spec.volume) { limits throws(GD2Error) in
                try await apply(limits, to: node.knownVolume(spec.volume), node)
            }
        },
        NodeHandler(LimitCalls.usage) { query, node throws(GD2Error) in
            try await usage(of: query.gfids, in: node.knownVolume(query.volume), node)
        },
    ]

    private static let batches = LimitBatches()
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
        throw GD2Error(
            .unavailable,
            "cannot read the path on any of the bricks that were tried "
                + "(\(failures.joined(separator: "; ")))")
    }

    private static func missing(
        _ gfids: [String], in volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) -> Set<String> {
        let online = await node.onlineBricks(of: volume)
        let own = volume.bricks(of: node.peer)
        let bricks = own.filter { online.contains($0.index) }.map { BrickDirectories($0.path) }
        let missing = await blocking(within: diskWait) {
            gfids.filter { gfid in bricks.allSatisfy { $0.isMissing(gfid) } }
        }
        guard let missing, !own.isEmpty, bricks.count == own.count else {
            throw GD2Error(.unavailable, "a brick of volume \(volume.name) is not responding")
        }
        return Set(missing)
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
            throw GD2Error(.timedOut, "the disks of volume \(volume.name) are not responding")
        }
        return try await node.run(
            DirectoryLimits.query, placed, on: DirectoryLimits.mount(volume))
    }

    static func usage(
        of gfids: [String], in volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) -> [String: LimitCalls.Usage] {
        let procedure = GlusterProcedure(
            program: LimitRPC.program, version: LimitRPC.version,
            number: LimitRPC.procedure)
        let name = "\(volume.head.volfileName)"
        // quotad rejects the call for a deleted directory, and all calls while it is starting.
        // Querying the root as well distinguishes the two cases.
        let answers = try await node.callSocket(
            LimitRPC.socket, procedure,
            (gfids + [BrickDirectories.root]).map { LimitRPC.request(gfid: $0, volume: name) })
        var found: [String: LimitCalls.Usage] = [:]
        for (gfid, answer) in zip(gfids, answers) {
            guard let dict = (try? LimitRPC.answer(answer)) ?? nil else { continue }
            found[gfid] = LimitCalls.Usage(dict)
        }
        return found
    }
}

extension LimitCalls.Usage {
    /// marker-quota-helper.h: three numbers in network order.
    init?(_ dict: GlusterDict) {
        guard let bytes = dict.values["trusted.glusterfs.quota.size"], bytes.count >= 24 else {
            return nil
        }
        let numbers = (0..<3).map { place in
            bytes[8 * place..<8 * place + 8].reduce(Int64(0)) { $0 << 8 | Int64($1) }
        }
        // The values can be briefly negative while deletions are being counted.
        self.init(
            path: dict.text("glusterfs.ancestry.path"), size: max(0, numbers[0]),
            files: max(0, numbers[1]), directories: max(0, numbers[2]))
    }
}
