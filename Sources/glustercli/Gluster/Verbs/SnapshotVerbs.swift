import CLIClient
import FeatureAPI
import FeatureCommands
import GD2Error
import RESTAPI

extension GlusterVerb {
    static let snapshotVerbs = [
        GlusterVerb(
            name: "snapshot create",
            usage: "<snapname> <volname> [no-timestamp] [description <description>]",
            summary: "Snapshot Create.", title: "snapshot create", namesVolume: false
        ) { arguments, cluster in
            try await cluster.createSnapshot(SnapshotSyntax.creation(arguments))
        },
        GlusterVerb(
            name: "snapshot clone", usage: "<clonename> <snapname>", summary: "Snapshot Clone.",
            least: 2, title: "snapshot clone", namesVolume: false
        ) { arguments, cluster in
            let spec = try SnapshotSyntax.clone(arguments)
            _ = try await cluster.snapshot(
                arguments[1], or: Refusal("Failed to find :\(arguments[1]) snap"))
            if (try? await cluster.volume(spec.name)) != nil {
                throw Refusal("Volume with name:\(spec.name) already exists", .volumeExists)
            }
            let request = try API.snapshotClone(arguments[1], body: spec)
            let made = try await cluster.common.change(request).value
            return Reply(
                text: "snapshot clone: success: Clone \(made.name) created successfully\n",
                xml: [XML("CloneCreate", [made.element("volume")])])
        },
        GlusterVerb(
            name: "snapshot restore", usage: "<snapname>", summary: "Snapshot Restore.", least: 1,
            most: 1, title: "snapshot restore", namesVolume: false
        ) { arguments, cluster in
            let found = try await cluster.snapshot(arguments[0])
            let volume = try await cluster.volume(found.volume)
            guard volume.state != .started else {
                throw Refusal(
                    "Volume (\(volume.name)) has been started. Volume needs to be stopped before "
                        + "restoring a snapshot.", .volumeStarted)
            }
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
            summary: "Snapshot Info.", title: "Snapshot info ", namesVolume: false
        ) { arguments, cluster in
            try await cluster.snapshotInfo(SnapshotSyntax.selection(arguments))
        },
        GlusterVerb(
            name: "snapshot list", usage: "[volname]", summary: "Snapshot List.", most: 1,
            title: "Snapshot list ", namesVolume: false
        ) { arguments, cluster in
            let found = try await cluster.snapshots(
                arguments.isEmpty ? .all : .volume(arguments[0]))
            let names = found.map(\.info.name)
            return Reply(
                text: names.isEmpty ? noSnapshots : names.map { "\($0)\n" }.joined(),
                xml: [
                    XML("snapList", [XML("count", names.count)] + names.map { XML("snapshot", $0) })
                ])
        },
        GlusterVerb(
            name: "snapshot delete", usage: "(all | snapname | volume <volname>)",
            summary: "Snapshot Delete.", least: 1, title: "snapshot delete", namesVolume: false
        ) { arguments, cluster in
            try await cluster.deleteSnapshots(SnapshotSyntax.deletion(arguments))
        },
    ]

    static let noSnapshots = "No snapshots present\n"

    /// The line that follows an error on standard output.
    var failureSummary: String? {
        if noun == "snapshot" { return "Snapshot command failed" }
        return name == GlusterGeo.verb.name ? "geo-replication command failed" : nil
    }
}

/// The `opErrno` values of snapshot commands, from GlusterFS's `glusterd_op_errno`.
enum SnapshotErrno: Int {
    case invalid = 22
    case brickOffline = 30_803
    case hardLimit = 30_805
    case noVolume = 30_806
    case noSnapshot = 30_807
    case volumeStarted = 30_809
    case volumeExists = 30_811
    case snapshotExists = 30_812
}

extension Refusal {
    init(_ message: String, _ errno: SnapshotErrno) {
        self.init(message)
        number = errno.rawValue
    }
}

extension GlusterCluster {
    func snapshot(_ name: String, or refusal: Refusal? = nil) async throws -> SnapInfo {
        do { return try await get(API.snapshotInfo(name)) } catch let error
            as GD2Error where error.code == .notFound
        { throw refusal ?? Refusal("Snapshot (\(name)) does not exist", .noSnapshot) }
    }

    /// Looks up a volume, and reports a missing volume in the wording of the snapshot commands.
    func origin(_ name: String) async throws -> VolumeInfo {
        do { return try await volume(name) } catch is Refusal {
            throw Refusal("Volume (\(name)) does not exist", .noVolume)
        }
    }

    /// Returns snapshot counts keyed by volume name. The result is empty if the store is
    /// unreachable, because `volume info` must still work.
    func snapshotCounts(of volumes: [VolumeInfo]) async -> [String: Int] {
        let only = volumes.count == 1 ? volumes[0].id : nil
        let lists = try? await get(API.snapshotListAll().query("volume", only))
        return Dictionary((lists ?? []).map { ($0.volume, $0.snapshots.count) }) { $1 }
    }

    func snapshots(_ selection: SnapshotSyntax.Selection) async throws -> [SnapInfo] {
        var id: String?
        switch selection {
        case .snapshot(let name): return [try await snapshot(name)]
        case .volume(let name): id = try await origin(name).id
        case .all: break
        }
        return try await get(API.snapshotListAll().query("volume", id)).flatMap(\.snapshots)
    }

    fileprivate func createSnapshot(_ spec: SnapCreateReq) async throws -> Reply {
        let volume = try await origin(spec.volume)
        let config = try await get(API.snapshotConfigGet())
        let limits = config.limits(of: volume.name)
        let taken = try await snapshots(.volume(volume.id)).count
        if spec.hasTimestamp != true, (try? await snapshot(spec.name)) != nil {
            throw Refusal("Snapshot \(spec.name) already exists", .snapshotExists)
        }
        guard taken < limits.hard || config.autoDeletes else {
            throw Refusal(
                "The number of existing snaps has reached the effective maximum limit of "
                    + "\(limits.hard), for the volume (\(volume.name)). Delete some first.",
                .hardLimit)
        }
        if volume.state == .started {
            let bricks = try await get(API.volumeBricksStatus(volume.id))
            guard bricks.allSatisfy({ $0.online == true }) else {
                throw Refusal(
                    "One or more bricks are not running. See gluster volume status \(volume.name).",
                    .brickOffline)
            }
        }
        let made = try await common.change(API.snapshotCreate(body: spec)).value.info
        var text = "snapshot create: success: Snap \(made.name) created successfully\n"
        if taken >= limits.soft, !config.autoDeletes {
            text += "Warning: Soft-limit of volume (\(volume.name)) is reached. "
            text += "Snapshot creation is not possible once hard-limit is reached.\n"
        }
        return Reply(text: text, xml: [XML("snapCreate", [made.element("snapshot")])])
    }

    fileprivate func snapshotInfo(_ selection: SnapshotSyntax.Selection) async throws -> Reply {
        let found = try await snapshots(selection)
        var siblings = found
        if case .snapshot = selection, let only = found.first {
            siblings = try await snapshots(.volume(only.volume))
        }
        let counts = Dictionary(siblings.map { ($0.volume, 1) }, uniquingKeysWith: +)
        let config = try await get(API.snapshotConfigGet())
        let listed = found.map {
            ListedSnapshot(
                snapshot: $0, taken: counts[$0.volume] ?? 0, most: config.limits(of: $0.volume).hard
            )
        }
        guard case .volume(let name) = selection else {
            let all = XML("snapshots", listed.map { $0.xml(withOrigin: true) })
            return Reply(
                text: listed.isEmpty ? GlusterVerb.noSnapshots : listed.map(\.text).joined(),
                xml: [XML("snapInfo", [XML("count", listed.count), all])])
        }
        return ListedSnapshot.reply(listed, of: name, most: config.limits(of: name).hard)
    }

    /// Prints each deletion as it finishes, and stops at the first failure.
    fileprivate func deleteSnapshots(_ selection: SnapshotSyntax.Selection) async throws -> Reply {
        let found = try await snapshots(selection).map(\.info)
        var results = [XML("snapCount", found.count)]
        if case .snapshot = selection { results = [] }
        if !found.isEmpty {
            try common.confirm("Delete snapshot \(found.map(\.name).joined(separator: ", "))?")
        }
        for snapshot in found {
            do { try await common.change(API.snapshotDelete(snapshot.name)) } catch let error
                as GD2Error
            {
                var refusal = Refusal(error.message)
                let outcome = [
                    XML("status", "Failure"), XML("opRet", -1), XML("opErrno", refusal.number),
                    XML("opErrstr", error.message),
                ]
                results.append(snapshot.element("snapshot", outcome))
                refusal.xml = [XML("snapDelete", [XML("snapshots", results)])]
                throw refusal
            }
            results.append(snapshot.element("snapshot", [XML("status", "Success")]))
            if !call.isXML {
                try write("snapshot delete: \(snapshot.name): snap removed successfully\n")
            }
        }
        return Reply(
            text: found.isEmpty ? GlusterVerb.noSnapshots : "",
            xml: [XML("snapDelete", [XML("snapshots", results)])])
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

    private var heading: [String] {
        var lines = [Self.line("Snapshot", snapshot.info.name)]
        lines.append(Self.line("Snap UUID", snapshot.info.id))
        if !snapshot.description.isEmpty {
            lines.append(Self.line("Description", snapshot.description.onOneLine))
        }
        return lines + [Self.line("Created", created)]
    }

    var text: String {
        heading.joined() + """
            Snap Volumes:

            \tSnap Volume Name          : \(volume)
            \tOrigin Volume name        : \(snapshot.volume)
            \tSnaps taken for \(snapshot.volume)      : \(taken)
            \tSnaps available for \(snapshot.volume)  : \(max(0, most - taken))
            \tStatus                    : \(status)
            \u{20}

            """
    }

    func xml(withOrigin: Bool) -> XML {
        var details = [XML("name", volume), XML("status", status)]
        if withOrigin { details.append(Self.origin(snapshot.volume, taken: taken, most: most)) }
        return snapshot.info.element(
            "snapshot",
            after: [
                XML("description", snapshot.description), XML("createTime", created),
                XML("volCount", 1), XML("snapVolume", details),
            ])
    }

    /// Returns the output of `snapshot info volume`, which shows the volume once, at the top.
    static func reply(_ all: [Self], of volume: String, most: Int) -> Reply {
        var text = line("Volume Name", volume) + line("Snaps Taken", "\(all.count)")
        text += line("Snaps Available", "\(max(0, most - all.count))")
        for listed in all {
            let lines = listed.heading + [line("Status", listed.status)]
            text += lines.map { "\t\($0)" }.joined() + " \n"
        }
        let children = [
            origin(volume, taken: all.count, most: most), XML("count", all.count),
            XML("snapshots", all.map { $0.xml(withOrigin: false) }),
        ]
        return Reply(text: text, xml: [XML("snapInfo", children)])
    }

    private static func line(_ label: String, _ value: String) -> String {
        "\(label.padded(25)) : \(value)\n"
    }

    private static func origin(_ name: String, taken: Int, most: Int) -> XML {
        XML(
            "originVolume",
            [
                XML("name", name), XML("snapCount", taken),
                XML("snapRemaining", max(0, most - taken)),
            ]
        )
    }
}

extension VolumeInfo {
    func element(_ name: String, _ before: [XML] = [], after: [XML] = []) -> XML {
        XML(name, before + [XML("name", self.name), XML("uuid", id)] + after)
    }
}
