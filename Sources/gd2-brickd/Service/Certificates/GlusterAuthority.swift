import FoundationEssentials
import GD2Error
import StoreAPI

/// The CA that signs the certificates of bricks and their clients. No other part of gd2 trusts it.
struct GlusterAuthority: Sendable {
    let store: StoreClient

    /// Returns the CA of this generation, and creates it if it does not exist.
    func get(_ generation: Int) async throws -> PEMPair {
        let identity = try await store.identity()
        let key = identity.keys.glusterAuthority(generation)
        if let known = try await store.get(key) { return try Self.read(known) }
        // OpenSSL finds a CA's revocations by its name.
        let made = try GlusterPKI.authority(
            named: "GlusterFS of gd2 \(identity.cluster) \(generation)", now: Date())
        let value = try RecordCoding.encode(
            StoredGlusterAuthority(certificate: made.certificate, key: made.key))
        let result = try await store.txn(
            if: [.createRevision(key: key, equals: 0)], then: [.put(key: key, value: value)])
        if result.succeeded { return made }
        guard let first = try await store.get(key) else {
            throw GD2Error(.unavailable, "another request deleted the GlusterFS CA; try again")
        }
        return try Self.read(first)
    }

    func find(_ generation: Int) async throws -> PEMPair? {
        let key = try await store.identity().keys.glusterAuthority(generation)
        return try await store.get(key).map { try Self.read($0) }
    }

    /// Clients trust a retired CA until they get new files, so its key must be deleted.
    func destroy(_ generation: Int) async throws {
        let key = try await store.identity().keys.glusterAuthority(generation)
        guard try await store.get(key) != nil else { return }
        _ = try await store.txn(if: [], then: [.delete(key: key)])
    }

    private static func read(_ known: KeyValue) throws -> PEMPair {
        let stored = try RecordCoding.decode(StoredGlusterAuthority.self, from: known.value)
        return PEMPair(certificate: stored.certificate, key: stored.key)
    }
}
