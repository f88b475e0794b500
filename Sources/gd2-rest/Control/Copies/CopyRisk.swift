import Feature
import GD2Error
import GlusterModel
import VolumeData

/// Describes for the administrator why the removal of a brick may lose files.
struct CopyRisk {
    let isAccepted: Bool
    private let removal: BrickRemoval
    /// The bricks that are leaving the set.
    private let places: String
    private let cause: String
    private let remedy: String

    init?(
        _ verdict: CopySet.Verdict, set: [Brick], removal: BrickRemoval, reports: [Int: CopyReport],
        core: any VolumeCore
    ) {
        let names = Dictionary(uniqueKeysWithValues: set.map { ($0.index, core.name(of: $0)) })
        let leaving = set.filter(removal.bricks.contains).map(\.index)
        let describe = { (defect: CopySet.Defect) in Self.text(of: defect, names, reports) }
        let volume = removal.volume.name
        self.removal = removal
        places = leaving.compactMap { names[$0] }.joined(separator: ", ")
        switch verdict {
        case .safe: return nil
        case .unknown(let bricks):
            cause =
                "the brick may have the only current copy of some files, and "
                + bricks.map { describe(.init($0, .unknown)) }.joined(separator: ", ")
            remedy = "bring the node or disk back online"
            isAccepted =
                removal.acceptedLoss == .anything
                || removal.acceptedLoss == .unexamined && bricks.allSatisfy(leaving.contains)
        case .unsafe([]):
            cause =
                "no other brick has a copy of this brick's files, and "
                + leaving.map { describe(.init($0, .unknown)) }.joined(separator: ", ")
            remedy = "mount the disk that contains the brick's files"
            isAccepted = removal.acceptedLoss == .anything
        case .unsafe(let defects):
            cause =
                "the remaining bricks in the set do not have all of the data, because "
                + defects.map(describe).joined(separator: " and ")
            remedy =
                defects.contains { $0.kind == .corrupted }
                ? "repair the corrupted files (to list them, run "
                    + "glustercli volume bitrot \(volume) scrub status)"
                : Self.healRemedy(for: set, of: removal.volume, reports)
            isAccepted = removal.acceptedLoss == .anything
        }
    }

    /// The files that a full heal has not reached are in no index, so no verdict covers them. The
    /// crawl cannot finish while a brick is dead, and must not block that brick's repair.
    init?(
        fullHealOf set: [Brick], removal: BrickRemoval, reports: [Int: CopyReport],
        core: any VolumeCore
    ) {
        let leaving = set.filter { brick in
            guard let report = reports[brick.index], report.failure == nil else { return false }
            return removal.bricks.contains(brick) && !brick.isArbiter && report.fill == .filled
        }
        guard ![.stop, .resetCommit].contains(removal.kind), !leaving.isEmpty,
            set.contains(where: { reports[$0.index]?.hasFullHeal == true })
        else { return nil }
        let down = set.filter { reports[$0.index]?.isOnline != true }.map { core.name(of: $0) }
        var first = down.isEmpty ? "" : "bring \(down.joined(separator: ", ")) back online and "
        if removal.volume.head.state != .started { first = "start the volume and " }
        self.removal = removal
        places = leaving.map { core.name(of: $0) }.joined(separator: ", ")
        cause = "a full heal has not finished, so the other bricks may be missing files"
        remedy =
            "\(first)wait for its end (glustercli wait volume \(removal.volume.name) --for "
            + "healed), or cancel it (see \"Heal\" in docs/operators/volumes.md)"
        isAccepted = removal.acceptedLoss == .anything
    }

    /// A dispersed heal needs more bricks than data fragments (GlusterFS ec-heal.c,
    /// `__ec_heal_entry` and `ec_heal_data`).
    private static func healRemedy(
        for set: [Brick], of volume: Volume, _ reports: [Int: CopyReport]
    ) -> String {
        let online = set.count { reports[$0.index]?.isOnline == true }
        guard case .disperse(let bricks, let redundancy) = volume.topology.layout,
            volume.head.state == .started, online <= bricks - redundancy
        else {
            return
                "wait for the heal to finish (glustercli wait volume \(volume.name) --for healed)"
        }
        return "try again if clients are writing; otherwise bring the offline bricks back with "
            + "their files, because the set cannot heal with \(online) of \(bricks) bricks online"
    }

    var refusal: GD2Error {
        let verb =
            switch removal.kind {
            case .wholeSets, .fewerCopies: "remove"
            case .replacement: "replace"
            case .resetStart, .resetCommit: "reset"
            case .stop: "stop"
            }
        let isOnDevice = removal.kind == .replacement && removal.bricks.contains { $0.space != nil }
        let alternative =
            removal.kind == .stop
            ? ""
            : ", or pass --discard-data to accept the data loss"
                + (isOnDevice ? " (for a dead disk, use glustercli device replace --failed)" : "")
        return GD2Error(
            .conflict,
            "cannot \(verb) brick \(places) of volume \(removal.volume.name): \(cause); \(remedy)"
                + alternative)
    }

    var loss: String { "files on \(places) may be lost: \(cause)" }

    static func text(
        of defect: CopySet.Defect, _ names: [Int: String], _ reports: [Int: CopyReport]
    ) -> String {
        let (name, report) = (names[defect.brick] ?? "", reports[defect.brick])
        switch defect.kind {
        case .unknown:
            return "\(name) cannot be examined (\(report?.failure ?? "its directory is empty"))"
        case .offline: return "\(name) is offline"
        case .unfilled: return "\(name) is new and has not finished healing"
        case .corrupted:
            let count = report?.corruptedFiles ?? 0
            return "\(name) has \(count) corrupted \(count == 1 ? "file" : "files")"
        case .accused(let accusers):
            guard let count = accusers.compactMap({ reports[$0]?.accused[defect.brick] }).max()
            else {
                return "\(name) differs from "
                    + accusers.compactMap { names[$0] }.joined(separator: ", ")
            }
            return "\(name) has missed changes to \(count) \(count == 1 ? "entry" : "entries")"
        }
    }
}
