import CLIClient
import FeatureAPI
import FeatureCommands
import RESTAPI

extension GlusterVerb {
    static let snapshotVerbs = [
        GlusterVerb(
            name: "snapshot create",
            usage: "<snapname> <volname> [no-timestamp] [description <description>]",
            summary: "Snapshot Create.", least: 2, title: "snapshot create", namesVolume: false
        ) { arguments, cluster in
            let request = API.snapshotCreate(body: try creation(arguments))
            let made = try await cluster.common.change(request).value.info
            return Reply(
                text: "snapshot create: success: Snap \(made.name) created successfully\n",
                xml: [XML("snapCreate", [made.element("snapshot")])])
        },
        GlusterVerb(
            name: "snapshot clone", usage: "<clonename> <snapname>", summary: "Snapshot Clone.",
            least: 2, title: "snapshot clone", namesVolume: false
        ) { arguments, cluster in
            let request = try API.snapshotClone(
                arguments[1], body: SnapCloneReq(name: arguments[0]))
            let made = try await cluster.common.change(request).value
            return Reply(
                text: "snapshot clone: success: Clone \(made.name) created successfully\n",
                xml: [XML("CloneCreate", [made.element("volume")])])
        },
        GlusterVerb(
            name: "snapshot restore", usage: "<snapname>", summary: "Snapshot Restore.", least: 1,
            most: 1,
            title: "snapshot restore", namesVolume: false
        ) { arguments, cluster in
            let found = try await cluster.snapshot(arguments[0])
            let volume = try await cluster.volume(found.volume)
            try await cluster.common.change(SnapshotOperations.restore(arguments[0]))
            return Reply(
                text: "Snapshot restore: \(arguments[0]): Snap restored successfully\n",
                xml: [
                    XML(
                        "snapRestore", [volume.element("volume"), found.info.element("snapshot")])
                ])
        },
        GlusterVerb(
            name: "snapshot info", usage: "[(snapname | volume <volname>)]",
            summary: "Snapshot Info."
        ) { arguments, cluster in
            let found = try await cluster.snapshots(arguments)
            guard !found.isEmpty else { return none("snapInfo") }
            return Reply(
                text: found.map(\.text).joined(),
                xml: [
                    XML(
                        "snapInfo",
                        [XML("count", found.count), XML("snapshots", found.map(\.xml))])
                ])
        },
        GlusterVerb(
            name: "snapshot list", usage: "[volname]", summary: "Snapshot List."
        ) { arguments, cluster in
            let found = try await cluster.snapshots(arguments.isEmpty ? [] : ["volume"] + arguments)
            let names = found.map(\.snapshot.info.name)
            guard !names.isEmpty else { return none("snapList") }
            return Reply(
                text: names.map { "\($0)\n" }.joined(),
                xml: [
                    XML("snapList", [XML("count", names.count)] + names.map { XML("snapshot", $0) })
                ])
        },
        GlusterVerb(
            name: "snapshot delete", usage: "(all | snapname | volume <volname>)",
            summary: "Snapshot Delete.", least: 1, title: "snapshot delete", namesVolume: false
        ) { arguments, cluster in
            let found = try await cluster.snapshots(deletion(arguments)).map(\.snapshot.info)
            if !found.isEmpty {
                let names = found.map(\.name).joined(separator: ", ")
                try cluster.common.confirm("Delete snapshot \(names)?")
            }
            for snapshot in found {
                try await cluster.common.change(API.snapshotDelete(snapshot.name))
            }
            let lines = found.map {
                "snapshot delete: \($0.name): snap removed successfully\n"
            }
            return Reply(
                text: found.isEmpty ? "No snapshots present\n" : lines.joined(),
                xml: [
                    XML(
                        "snapDelete",
                        [
                            XML(
                                "snapshots",
                                found.map { $0.element("snapshot", [XML("status", "Success")]) })
                        ])
                ])
        },
    ]

    private static func none(_ element: String) -> Reply {
        Reply(text: "No snapshots present\n", xml: [XML(element, [XML("count", 0)])])
    }

    /// glusterd appends a timestamp to the name unless `no-timestamp` is given.
    static func creation(_ arguments: [String]) throws(Refusal) -> SnapCreateReq {
        var spec = SnapCreateReq(volume: arguments[1], name: arguments[0], hasTimestamp: true)
        var rest = arguments.dropFirst(2)
        while let word = rest.popFirst() {
            switch word {
            case "no-timestamp": spec.hasTimestamp = false
            case "force": break
            case "description":
                guard !rest.isEmpty else { throw Refusal("Please provide a description") }
                spec.description = rest.joined(separator: " ")
                return spec
            default:
                throw Refusal("Invalid option \(word): a snapshot can include only one volume")
            }
        }
        return spec
    }

    /// Returns the arguments that select the snapshots to delete. An empty list selects all.
    static func deletion(_ arguments: [String]) throws(Refusal) -> [String] {
        guard arguments.count == (arguments.first == "volume" ? 2 : 1) else {
            throw Refusal("expected one snapshot name, \"all\" or \"volume VOLUME\"")
        }
        return arguments == ["all"] ? [] : arguments
    }
}

extension GlusterCluster {
    func snapshot(_ name: String) async throws -> SnapInfo {
        try await get(API.snapshotInfo(name))
    }

    /// Returns snapshot counts keyed by volume name. The result is empty if the store is
    /// unreachable, because `volume info` must still work.
    func snapshotCounts(of volumes: [VolumeInfo]) async -> [String: Int] {
        let only = volumes.count == 1 ? volumes[0].id : nil
        let lists = try? await get(API.snapshotListAll().query("volume", only))
        return Dictionary((lists ?? []).map { ($0.volume, $0.snapshots.count) }) { $1 }
    }

    /// Returns all snapshots, the snapshots of `volume NAME`, or the one named snapshot.
    func snapshots(_ arguments: [String]) async throws -> [ListedSnapshot] {
        var (name, volume) = (arguments.first, arguments.count > 1 ? arguments[1] : nil)
        if name == "volume", let wanted = volume {
            (name, volume) = (nil, try await self.volume(wanted).id)
        } else if let name {
            volume = try await snapshot(name).volume
        }
        let lists = try await get(API.snapshotListAll().query("volume", volume))
        let config = try await get(API.snapshotConfigGet())
        return lists.flatMap { list in
            list.snapshots.filter { name == nil || $0.info.name == name }
                .map {
                    ListedSnapshot(
                        snapshot: $0, taken: list.snapshots.count,
                        most: config.limits(of: list.volume).hard)
                }
        }
    }
}

/// A snapshot as `gluster snapshot info` shows it.
struct ListedSnapshot {
    var snapshot: SnapInfo
    /// The number of snapshots of the same volume.
    var taken: Int
    var most = SnapConfig().hardLimit

    private var status: String { snapshot.info.state == .started ? "Started" : "Stopped" }

    /// glusterd has a volume for each snapshot, named by its id.
    private var volume: String { snapshot.info.id.filter { $0 != "-" } }

    private var created: String {
        snapshot.createdAt.replacing("T", with: " ").replacing("Z", with: " +0000")
    }

    var text: String {
        let description =
            snapshot.description.isEmpty
            ? "" : "Description               : \(snapshot.description.onOneLine)\n"
        return """
            Snapshot                  : \(snapshot.info.name)
            Snap UUID                 : \(snapshot.info.id)
            \(description)Created                   : \(created)
            Snap Volumes:

            \tSnap Volume Name          : \(volume)
            \tOrigin Volume name        : \(snapshot.volume)
            \tSnaps taken for \(snapshot.volume)      : \(taken)
            \tSnaps available for \(snapshot.volume)  : \(max(0, most - taken))
            \tStatus                    : \(status)
            \u{20}

            """
    }

    var xml: XML {
        let origin = [
            XML("name", snapshot.volume), XML("snapCount", taken),
            XML("snapRemaining", max(0, most - taken)),
        ]
        return snapshot.info.element(
            "snapshot",
            after: [
                XML("description", snapshot.description), XML("createTime", created),
                XML("volCount", 1),
                XML(
                    "snapVolume",
                    [XML("name", volume), XML("status", status), XML("originVolume", origin)]),
            ])
    }
}

extension VolumeInfo {
    func element(_ name: String, _ before: [XML] = [], after: [XML] = []) -> XML {
        XML(name, before + [XML("name", self.name), XML("uuid", id)] + after)
    }
}
