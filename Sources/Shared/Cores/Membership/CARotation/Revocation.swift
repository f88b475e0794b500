public import GlusterModel

/// The fingerprints of the CAs whose keys a node has received, recorded before the keys are sent.
/// Entries remain after the node deletes the keys, because a copy of its disk still has them.
public struct KeyHolder: Hashable, Sendable {
    /// The epoch of the last update. A restored store may have lost later updates.
    public var epoch: Epoch
    public var authorities: Set<String>

    public init(epoch: Epoch, authorities: Set<String>) {
        self.epoch = epoch
        self.authorities = authorities
    }

    /// Returns the CAs in `all` whose keys a node may have. A node without a record from this epoch
    /// may have all of them.
    public static func had(_ known: KeyHolder?, in epoch: Epoch, of all: Set<String>) -> Set<String>
    {
        guard let known, known.epoch == epoch else { return all }
        return known.authorities.intersection(all)
    }

    /// Returns the record that replaces `known` for a node that has `keys`, or nil if it is
    /// unchanged. `retired` lists the CAs that are no longer trusted.
    public static func next(
        _ known: KeyHolder?, keys: Set<String>, in epoch: Epoch, retired: Set<String>
    ) -> KeyHolder? {
        let all = keys.union(known?.authorities ?? []).subtracting(retired.subtracting(keys))
        let next = KeyHolder(epoch: epoch, authorities: all)
        return next == known ? nil : next
    }
}

/// A removed node that once held CA keys.
public struct RemovedHolder: Hashable, Sendable {
    public var peer: PeerID
    public var authorities: Set<String>

    public init(peer: PeerID, authorities: Set<String>) {
        self.peer = peer
        self.authorities = authorities
    }
}

/// The leader's next action for removed nodes that once held CA keys.
public enum RevocationStep: Hashable, Sendable {
    case nothing
    /// The keys that these nodes held are no longer trusted.
    case forget(Set<PeerID>)
    case wait(RevocationWait)
    /// Start a CA rotation.
    case begin
}

public enum RevocationWait: Hashable, Sendable {
    /// A rotation is running. If it began before the removal, the node may have received the new
    /// keys, so the check is repeated afterwards.
    case exchange
    /// Some programs are too old to support a rotation.
    case olderPrograms
    /// A membership change or a node removal is in progress.
    case members
    /// A delay that lets several removals share one rotation.
    case moment(Duration)
}

/// Decides when to rotate the CAs automatically because removed nodes held their keys.
public struct Revocation: Hashable, Sendable {
    public var removed: [RemovedHolder]
    /// The CAs that the nodes trust: both the old and the new ones during a rotation.
    public var trusted: Set<String>
    /// Whether a rotation is running or has been requested.
    public var isExchanging = false
    /// Whether all programs support a rotation.
    public var isOpen = true
    /// Whether no membership change is needed or possible right now.
    public var isSettled = true
    /// How long the membership has been settled with no node removed.
    public var quiet: Duration

    public init(removed: [RemovedHolder], trusted: Set<String>, quiet: Duration) {
        self.removed = removed
        self.trusted = trusted
        self.quiet = quiet
    }

    public func next(after delay: Duration) -> RevocationStep {
        guard !removed.isEmpty else { return .nothing }
        guard !isExchanging else { return .wait(.exchange) }
        let over = removed.filter { $0.authorities.isDisjoint(with: trusted) }
        guard over.isEmpty else { return .forget(Set(over.map(\.peer))) }
        guard isOpen else { return .wait(.olderPrograms) }
        guard isSettled else { return .wait(.members) }
        guard quiet >= delay else { return .wait(.moment(delay - quiet)) }
        return .begin
    }
}
