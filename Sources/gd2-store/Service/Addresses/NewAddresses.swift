import GlusterModel
import HostSystem
import StoreAPI
import Synchronization

/// The addresses from `cluster renumber`, kept in `addresses.json` until the store has them.
final class NewAddresses: Sendable {
    private let path: String
    private let peers: PeerDirectory
    /// By peer ID.
    private let addresses: Mutex<[String: String]>

    init(stateDirectory: String, peers: PeerDirectory) {
        let path = stateDirectory + "/addresses.json"
        self.path = path
        self.peers = peers
        // Repeating the command replaces a damaged file.
        let bytes = try? DurableFile.read(path, atMost: 1 << 20)
        addresses = Mutex(
            bytes.flatMap { try? RecordCoding.decode([String: String].self, from: $0) } ?? [:])
    }

    func save(_ new: [String: String]) throws {
        try update { $0.merge(new.filter { HostAddress($0.value) != nil }) { $1 } }
    }

    func address(of id: PeerID) -> String? {
        guard let address = addresses.withLock({ $0[id.description] }) else { return nil }
        guard peers.isCurrent, peers.checkIns[id] != nil, let peer = peers.peer(id),
            (peer.addresses + peer.interfaces).contains(address)
        else { return address }
        // After a failed write, the address is removed again at the next start.
        try? update { $0[id.description] = nil }
        return nil
    }

    private func update(_ change: (inout [String: String]) -> Void) throws {
        try addresses.withLock { addresses in
            change(&addresses)
            try DurableFile.replace(path, with: RecordCoding.encode(addresses))
        }
    }
}
