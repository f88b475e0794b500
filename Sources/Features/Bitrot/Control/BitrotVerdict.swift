import FeatureModel
import Formats
import GlusterModel

/// Whether the corrupted copies of a file may be replaced from the rest of their set.
enum BitrotVerdict: Equatable {
    case repairable(corrupted: [Brick], names: [String])
    /// The file is repairable if the remaining checksums match.
    case verifying
    /// No copy is corrupted any more.
    case intact
    case refused(String)

    /// `copies` is keyed by brick index, and `name` returns a brick's name for messages.
    init(
        _ set: [Brick], of topology: Topology, _ copies: [Int: ScrubbedCopy],
        name: (Brick) -> String
    ) {
        let known = set.map { ($0, copies[$0.index] ?? ScrubbedCopy(failure: "did not respond")) }
        let corrupted = known.filter { $0.1.content == .corrupted }
        let others = known.filter { $0.1.content != .corrupted }
        if let (brick, copy) = known.first(where: { $0.1.failure != nil }) {
            self = .refused("\(name(brick)) \(copy.failure ?? "")")
        } else if corrupted.isEmpty {
            self = .intact
        } else if let cause = Self.blocker(corrupted, others, topology, name) {
            self = .refused(cause)
        } else if others.contains(where: { $0.1.content == .verifying }) {
            self = .verifying
        } else {
            self = .repairable(corrupted: corrupted.map(\.0), names: corrupted[0].1.names)
        }
    }

    private static func blocker(
        _ corrupted: [(Brick, ScrubbedCopy)], _ others: [(Brick, ScrubbedCopy)],
        _ topology: Topology, _ name: (Brick) -> String
    ) -> String? {
        // A heal could use this copy as its source, and the result would get a valid signature.
        if let (brick, _) = others.first(where: { $0.1.content == .mismatched }) {
            return "the copy on \(name(brick)) is also corrupted, but no scrub has detected "
                + "that yet; run glustercli volume bitrot VOLUME scrub ondemand, "
                + "then try again when the scrub has finished"
        }
        let needed = Int(topology.layout.sizeFactor)
        guard others.count(where: { !$0.0.isArbiter }) >= needed else {
            return "too few good copies remain; restore the file from a backup or a snapshot"
        }
        let all = corrupted + others
        let names = corrupted[0].1.names
        let differs = { (copy: ScrubbedCopy) in copy.content == .missing || copy.names != names }
        if case .disperse = topology.layout {
            let versions = all.map(\.1.version)
            let newest = versions.max { $0.lexicographicallyPrecedes($1) }
            let current = others.count { !differs($0.1) && $0.1.version == newest }
            if current >= needed {
                guard corrupted.contains(where: { differs($0.1) }) else { return nil }
                return "the file does not have the same name on all bricks; "
                    + "wait for the heal to finish"
            }
            return "rebuilding the file needs \(needed) up-to-date fragments, "
                + "but the other bricks have \(current); wait for the heal to finish"
        }
        let accused = Set(all.flatMap(\.1.accused))
        let stale =
            all.first { differs($0.1) } ?? others.first { accused.contains($0.0.index) }
        return stale.map { "the copy on \(name($0.0)) is out of date; wait for the heal to finish" }
    }
}
