import GlusterModel
import StoreAPI
import Synchronization

/// This node's identity and store status, shared by gd2-store's services.
final class StoreState: Sendable {
    private struct Values {
        var identity: NodeIdentity
        var status = StoreStatus(available: false, message: "waiting for etcd to respond")
    }
    private let values: Mutex<Values>
    let changes = ChangeSignal()
    /// Whether this node is configured to connect directly to an external etcd.
    private let speaksToExternalEtcd: Bool

    init(identity: NodeIdentity, speaksToExternalEtcd: Bool = false) {
        values = Mutex(Values(identity: identity))
        self.speaksToExternalEtcd = speaksToExternalEtcd
    }

    var identity: NodeIdentity {
        get { values.withLock { $0.identity } }
        set { values.withLock { $0.identity = newValue } }
    }

    var keys: StoreKeys { identity.store.keys }

    /// Whether the store is an external etcd.
    var isExternal: Bool { speaksToExternalEtcd || identity.externalEtcd != nil }

    /// Advances to `epoch` and runs `change` atomically. Returns false, and does nothing, if the
    /// current epoch is the same or newer.
    func advance(to epoch: Epoch, _ change: () -> Void) -> Bool {
        values.withLock { values in
            guard epoch > values.identity.epoch else { return false }
            change()
            values.identity.epoch = epoch
            return true
        }
    }

    var status: StoreStatus {
        get { values.withLock { $0.status } }
        set { values.withLock { $0.status = newValue } }
    }
}
