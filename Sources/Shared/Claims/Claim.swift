/// Storage that a plugin has created: a whole volume, or a directory with a quota in a pool.
package struct Claim: Hashable, Sendable {
    package enum Phase: String, Sendable {
        /// The claim may be incomplete, so it must not be used yet.
        case creating
        case ready
        /// A deletion was interrupted, or the volume is kept for its snapshots.
        case deleted
    }

    package var handle: ClaimHandle
    /// The name that the container runtime chose.
    package var name: String
    package var phase: Phase
    package var bytes: UInt64
    /// The hosts of the volume's bricks.
    package var servers: [String]
    package var origin: ClaimOrigin?
    /// The volume's current name. The handle keeps the name from when the claim was created.
    package var volumeName: String?
}

/// The claim or snapshot that a new claim is copied from.
package enum ClaimOrigin: Hashable, Sendable, CustomStringConvertible {
    case claim(ClaimHandle)
    case snapshot(SnapshotHandle)

    init?(_ text: String) {
        guard
            let origin = SnapshotHandle(text).map(Self.snapshot)
                ?? ClaimHandle(text).map(Self.claim)
        else { return nil }
        self = origin
    }

    package var description: String {
        switch self {
        case .claim(let handle): "\(handle)"
        case .snapshot(let handle): "\(handle)"
        }
    }

    var missing: ClaimError { ClaimError(.notFound, "cannot copy \(self): it does not exist") }
}

package struct ClaimSnapshot: Hashable, Sendable {
    package var handle: SnapshotHandle
    package var source: ClaimHandle
    /// The size that a claim needs to restore the snapshot.
    package var bytes: UInt64
    /// Unix time.
    package var createdSeconds: Int64
}

package struct ClaimRequest: Sendable {
    package var name: String
    package var size: SizeRange
    package var parameters: ClaimParameters
    package var origin: ClaimOrigin?

    package init(
        name: String, size: SizeRange, parameters: ClaimParameters, origin: ClaimOrigin? = nil
    ) {
        self.name = name
        self.size = size
        self.parameters = parameters
        self.origin = origin
    }
}
