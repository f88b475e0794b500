import Feature
import GD2Error
import GlusterModel
import RESTAPI

/// What all features have attached to one volume, node or device.
struct DependentSurvey: Sendable {
    enum Subject: Sendable {
        case volume(Volume)
        case node(PeerID)
        case device(DeviceUse)
    }

    struct Entry: Sendable {
        let kind: String
        let name: String
        /// By the raw value of the kind of change.
        var effects: [String: ChangeEffect] = [:]

        init<Change: CaseIterable & RawRepresentable & Sendable>(_ dependent: Dependent<Change>)
        where Change.RawValue == String {
            kind = dependent.kind
            name = dependent.name
            for change in Change.allCases { effects[change.rawValue] = dependent.effect(change) }
        }
    }

    /// In the order of the features.
    var entries: [Entry] = []
    /// The features whose records could not be read.
    var failures: [(feature: String, error: GD2Error)] = []

    private struct Listing: Sendable {
        let index: Int
        var entries: [Entry] = []
        var error: GD2Error?
    }

    /// Queries the features in parallel. The caller's role hides no blocker.
    static func of(_ subject: Subject, _ core: FeatureCore) async -> DependentSurvey {
        var survey = DependentSurvey()
        if case .volume(let volume) = subject {
            // The volume that serves a snapshot inherits options and metadata, but no dependents.
            guard volume.head.snapshot == nil else { return survey }
            survey.entries = ClaimDependents.of(volume).map { Entry($0) }
        }
        // A feature has no records until its gate opens, and an older gd2-store refuses the read.
        let parts = core.features.filter { (part: ControlPart) -> Bool in
            guard part.dependents != nil else { return false }
            guard let gate = part.feature.gate else { return true }
            return core.isOpen(gate)
        }
        let unrestricted = core.limited(to: .everything)
        let listings: [Listing] = await Array(parts.indices).gather { index in
            [await Self.list(subject, parts[index], index: index, unrestricted)]
        }
        for listing in listings.sorted(by: { $0.index < $1.index }) {
            survey.entries += listing.entries
            guard var error = listing.error else { continue }
            let feature = parts[listing.index].feature.name
            if core.grant.volumes != nil {
                // The record may belong to a volume outside the caller's role.
                error = GD2Error(
                    error.code,
                    "cannot read the records of the \(feature) feature; an administrator can find "
                        + "the cause with glustercli doctor")
            }
            survey.failures.append((feature: feature, error: error))
        }
        return survey
    }

    /// Throws if the list would be incomplete.
    func infos() throws(GD2Error) -> [DependentInfo] {
        if let failure = failures.first { throw failure.error }
        return entries.map { entry in
            DependentInfo(
                kind: entry.kind, name: entry.name, effects: entry.effects.mapValues { $0.apiName })
        }
    }

    private static func list(
        _ subject: Subject, _ part: ControlPart, index: Int, _ core: FeatureCore
    ) async -> Listing {
        var listing = Listing(index: index)
        guard let source = part.dependents else { return listing }
        do throws(GD2Error) {
            switch subject {
            case .volume(let volume):
                let found: [VolumeDependent] = try await source.of(volume, core)
                listing.entries = found.map { Entry($0) }
            case .node(let node):
                let found: [NodeDependent] = try await source.of(node, core)
                listing.entries = found.map { Entry($0) }
            case .device(let device):
                let found: [DeviceDependent] = try await source.of(device, core)
                listing.entries = found.map { Entry($0) }
            }
        } catch { listing.error = error }
        return listing
    }
}

extension ChangeEffect {
    var apiName: String {
        switch self {
        case .unaffected: "unaffected"
        case .follows: "follows"
        case .pauses: "pauses"
        case .lost: "lost"
        case .blocks: "blocks"
        }
    }
}
