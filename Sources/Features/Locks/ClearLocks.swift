import Feature
import GD2Error
import GlusterModel
import HostSystem
import LocksAPI
import RESTAPI

/// Bricks clear locks when a client reads an attribute that names them (GlusterFS
/// xlators/features/locks/src/clear.c).
enum ClearLocks {
    struct Wish: Sendable, Codable {
        var volume: VolumeID
        var path: VolumePath
        var attribute: String
    }

    /// What the bricks report, by lines.
    private static let question = NodeAction<Wish, [String]>("locks.clear")

    static let route = FeatureRoute.post(
        "ClearLocks", "/v1/volumes/{volume}/clear-locks",
        absent: ClearLocksReq(path: "", kind: .all, type: .posix),
        plan: { body, call, core in
            let (volume, wish) = try await wish(body, call, core)
            return DryRunInfo(changes: [
                PendingChange(
                    .delete, "volume/\(volume.name)",
                    "\(body.kind) \(body.type) locks of \(wish.path) would be cleared")
            ])
        },
        answer: { body, call, core in
            let (volume, wish) = try await wish(body, call, core)
            return try await core.sendToAny(question, wish, of: volume)
        })

    static let handler = NodeHandler(question) { wish, node throws(GD2Error) in
        let volume = try await node.knownVolume(wish.volume)
        // A heal would wait for the very lock.
        let mount = ClientMount(
            volfileID: "\(volume.head.volfileName)", clientPID: 0,
            logName: "\(volume.name)-clearlocks-mnt",
            options: ["data", "metadata", "entry"].map {
                "--xlator-option=*replicate*.\($0)-self-heal=off"
            })
        return try await node.run(question, wish, on: mount)
    }

    static let work = MountedWork(question) { wish, folder throws(GD2Error) in
        let file = Xattrs(try wish.path.place(below: folder), followsLinks: false)
        let value = file.read(wish.attribute, atMost: 64 << 10)
        guard let value else { throw wish.path.failure() }
        return value.split { $0 == 0 || $0 == UInt8(ascii: "\n") }.map {
            String(decoding: $0, as: UTF8.self)
        }
    }

    /// `clrlk_parse_args` ends a name at a blank or a slash, and would clear another's locks.
    static func attribute(_ body: ClearLocksReq) throws(GD2Error) -> String {
        let name = "glusterfs.clrlk.t\(body.type.rawValue).k\(body.kind.rawValue)"
        guard let only = body.only else { return name }
        if body.type == .entry {
            guard (1...200).contains(only.utf8.count),
                only.utf8.allSatisfy({ $0 > 0x20 && $0 != UInt8(ascii: "/") })
            else {
                throw GD2Error(
                    .invalid,
                    "GlusterFS takes only a name of up to 200 bytes without blanks and slashes: "
                        + "leave it out for all names"
                )
            }
        } else if only.wholeMatch(of: /[0-2],[0-9]{1,19}-[0-9]{1,19}/) == nil {
            throw GD2Error(
                .invalid, "a range is WHENCE,START-LENGTH as in a state dump, such as 0,0-0")
        }
        return "\(name).\(only)"
    }

    private static func wish(_ body: ClearLocksReq, _ call: RouteCall, _ core: any VolumeCore)
        async throws -> (Volume, Wish)
    {
        let volume = try await core.startedVolume(call.volume)
        return try (
            volume,
            Wish(
                volume: volume.id, path: VolumePath(validating: body.path),
                attribute: attribute(body))
        )
    }
}
