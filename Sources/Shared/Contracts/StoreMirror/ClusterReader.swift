import Synchronization

/// Provides a mirror's cluster state, decoding each view on demand and at most once.
public final class ClusterReader: Sendable {
    private let mirror: StoreMirror
    private let state: Mutex<Known>

    private struct Known {
        var decoder: ClusterDecoder
        var number: UInt64?
        var cluster = ClusterState()
    }

    public init(_ mirror: StoreMirror, readsReports: Bool = true) {
        self.mirror = mirror
        state = Mutex(Known(decoder: ClusterDecoder(readsReports: readsReports)))
    }

    /// An up-to-date decoder, so that a new subscriber does not need to decode everything again.
    public var decoder: ClusterDecoder {
        _ = current
        return state.withLock { $0.decoder.handedOver }
    }

    /// The newest state.
    public var current: ClusterState {
        state.withLock { state in
            let view = mirror.view
            // A view that differs only in its revision has the same contents.
            if state.number != view.number {
                state.cluster = state.decoder.state(of: view)
                state.number = view.number
            }
            state.cluster.freshness = view.freshness
            return state.cluster
        }
    }
}
