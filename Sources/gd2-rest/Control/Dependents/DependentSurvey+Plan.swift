import Feature
import GD2Error
import RESTAPI

extension DependentSurvey {
    /// Throws the first refusal, unless `forcedNode` names a node that is changed by force. Its
    /// blockers are then losses.
    func plan(_ change: PlannedChange, forcedNode: String?) throws(GD2Error) -> DryRunInfo {
        var groups: [(kind: String, steps: [PendingChange])] = []
        for entry in entries {
            guard let step = try Self.step(entry, change, forcedNode) else { continue }
            let index = groups.firstIndex {
                $0.kind == entry.kind && $0.steps[0].effect == step.effect
            }
            if let index {
                groups[index].steps.append(step)
            } else {
                groups.append((kind: entry.kind, steps: [step]))
            }
        }
        var plan = DryRunInfo(changes: groups.flatMap { Self.bounded($0.steps, kind: $0.kind) })
        for (feature, error) in failures {
            guard forcedNode != nil || change.proceeds(after: error) else { throw error }
            // The error could name a record that is outside the caller's role.
            plan.notes.append(
                "the effect on the \(feature) feature was not checked, because its records cannot "
                    + "be read; see glustercli doctor")
        }
        return plan
    }

    private static func step(_ entry: Entry, _ change: PlannedChange, _ forcedNode: String?)
        throws(GD2Error) -> PendingChange?
    {
        guard var effect = entry.effects[change.kindName] else { return nil }
        if case .blocks = effect, let forcedNode {
            effect = .lost(
                "\(entry.kind) \(entry.name) would lose node \(forcedNode), and may become unusable"
            )
        }
        let object = "\(entry.kind)/\(entry.name)"
        var pending: PendingChange
        // Released clients cannot decode new actions.
        switch effect {
        case .unaffected: return nil
        case .blocks(let refusal): throw refusal
        case .follows(let text): pending = PendingChange(.set, object, text)
        case .pauses(let text): pending = PendingChange(.stop, object, text)
        case .lost(let text): pending = PendingChange.loss(of: object, text)
        }
        pending.effect = effect.apiName
        return pending
    }

    private static func bounded(_ steps: [PendingChange], kind: String) -> [PendingChange] {
        let limit = Limits.dependentsListed
        guard steps.count > limit else { return steps }
        var rest = steps[limit]
        let outcome = rest.lost == true ? "lost" : "affected in the same way"
        rest.object = "\(kind)/*"
        rest.text = "\(steps.count - limit) more of kind \(kind) would be \(outcome)"
        return Array(steps.prefix(limit)) + [rest]
    }
}

extension PlannedChange {
    var subject: DependentSurvey.Subject {
        switch self {
        case .volume(let volume, _): .volume(volume)
        case .node(let node, _): .node(node)
        case .device(let device, _): .device(device)
        }
    }

    fileprivate var kindName: String {
        switch self {
        case .volume(_, let kind): kind.rawValue
        case .node(_, let kind): kind.rawValue
        case .device(_, let kind): kind.rawValue
        }
    }

    /// Whether the change may run although a feature's dependents are unknown.
    fileprivate func proceeds(after error: GD2Error) -> Bool {
        switch self {
        // Repairs need these changes.
        case .volume(_, .newGraph), .device(_, .replace), .device(_, .remove): true
        // A stop can be undone, but a slow store must not hide a blocker.
        case .volume(_, .stop), .node(_, .stop):
            error.code != .unavailable && error.code != .timedOut
        case .volume(_, .delete), .volume(_, .rename), .volume(_, .restore): false
        case .node(_, .replace), .node(_, .remove): false
        }
    }
}
