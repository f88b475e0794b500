import CLIClient
import RESTAPI

/// One request that brings the cluster closer to its file.
struct ApplyStep {
    /// Steps run in this order. Limits follow exports, which create their directories.
    enum Stage: CaseIterable {
        case join, node, network, clusterOptions, device, target, space, options, start, quota
        case gateway, smbUser, export, limit, schedule, settings, stop

        /// Whether gd2-rest saves the change before the nodes apply it, which can then fail.
        var savesFirst: Bool {
            [.space, .start, .gateway, .smbUser, .export, .stop].contains(self)
        }
    }

    /// An effect of a step, without which gd2-rest would reject a later step.
    enum Effect: Hashable {
        case nodes, devices, smbUsers, clusterOptions
        case node(String)
        case target(String)
        case gateway(String)
        case volume(String)
        case started(String)
        case quota(String)
        case directories(volume: String)
    }

    let stage: Stage
    /// The keys that lead to the object in the file.
    let place: [String]
    let change: PendingChange
    let request: APIRequest<Void>
    let needs: [Effect]
    let provides: [Effect]
    /// The volume that a relative request was computed from.
    var base: VolumeInfo?
    /// Losses and additional access, which the user must confirm.
    var risks: [PendingChange] = []
    /// True if the step cannot be checked until earlier steps have run.
    var isDeferred = false

    /// Identifies the step in later plans.
    var id: [String] { place + [change.text] }
}

/// The differences between a cluster and its file.
struct ApplyPlan {
    var steps: [ApplyStep] = []
    var notes: [String] = []
    /// The objects that the file does not mention, such as `volume/gv0`.
    var unlisted: [String] = []
    /// Errors for quota limits whose directories do not exist yet. They block no other step.
    var postponed: [String] = []

    var isEmpty: Bool { steps.isEmpty && postponed.isEmpty }

    var text: String {
        var lines: [String] = []
        for step in steps {
            lines.append("\(step.change.action == .create ? "+" : "~") \(step.change.text)")
            lines += step.risks.map { "  ! \($0.text)" }
        }
        for note in notes + postponed { lines.append("note: \(note)") }
        if !unlisted.isEmpty {
            lines.append("not in the file: " + unlisted.joined(separator: ", "))
        }
        return lines.map { $0.onOneLine + "\n" }.joined()
    }
}

extension ApplyPlan: Encodable {
    private enum CodingKeys: String, CodingKey { case changes, notes, unlisted }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        let changes: [PendingChange] = steps.flatMap { [$0.change] + $0.risks }
        try container.encode(changes, forKey: .changes)
        try container.encode(notes + postponed, forKey: .notes)
        try container.encode(unlisted, forKey: .unlisted)
    }
}
