import GlusterModel
import StoreAPI

extension StoredVolumeSecret {
    static func read(_ record: KeyValue?) throws -> Self {
        try record.map { try RecordCoding.decode(Self.self, from: $0.value) } ?? Self()
    }

    /// Returns false if the record has changed since `known` was read.
    func write(over known: KeyValue?, _ cluster: ClusterAccess) async throws -> Bool {
        let key = try await cluster.keys().volumeSecret
        let result = try await cluster.store.txn(
            if: [.modRevision(key: key, equals: known?.modRevision ?? 0)],
            then: [.put(key: key, value: try RecordCoding.encode(self))])
        return result.succeeded
    }

    var progress: String? {
        let detail = blocker.map { "; \($0)" } ?? ""
        switch phase {
        case .settled: return nil
        case .accepting: return "bricks are adding the new credentials (phase 1 of 3)" + detail
        case .switching: return "clients on nodes are switching (phase 2 of 3)" + detail
        case .retiring: return "bricks are dropping the old credentials (phase 3 of 3)" + detail
        }
    }

    func coordinator(among online: Set<PeerID>) -> PeerID? {
        online.first { $0 == coordinator } ?? online.min()
    }

    mutating func begin(salt: String, imported: Set<VolumeID>) {
        previous = newest
        newest = Version(number: newest.number + 1, salt: salt, imported: imported)
        advance()
    }

    mutating func advance() {
        step += 1
        blocker = nil
        switch phase {
        case .settled: phase = .accepting
        case .accepting: phase = .switching
        case .switching:
            phase = .retiring
            // The last phase delays nothing, and shows which bricks still accept the old secret.
            isForced = false
        case .retiring:
            phase = .settled
            previous = nil
            coordinator = nil
            isForced = false
        }
    }
}
