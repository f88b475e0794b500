import Feature
import FoundationEssentials
import GD2Error
import Networks
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// Reads and changes the ``CertificateRegistry`` in the store.
struct CertificateChanges: Sendable {
    let cluster: ClusterAccess
    let bricks: NodeBricks

    private struct Read {
        var registry: CertificateRegistry
        var keys: StoreKeys
        /// Holds while the book is unchanged, because every change writes the state.
        var isSame: Compare
        /// Clients that have only certificates from a retired CA.
        var retired: [String]
    }

    /// Pass `name` if only that client's certificates are needed.
    func registry(of name: String? = nil) async throws -> CertificateRegistry {
        try await read(name).registry
    }

    private func read(_ name: String?) async throws -> Read {
        let store = cluster.store
        let keys = try await bricks.local.mirror.identity(of: store).keys
        let known = try await store.get(keys.certificateState)
        let state = try known.map { try RecordCoding.decode(CertificateState.self, from: $0.value) }
        var stored: [String: StoredClientCertificates] = [:]
        for record in try await store.list(prefix: keys.clientCertificates + (name ?? "")).values {
            stored[String(record.key.dropFirst(keys.clientCertificates.count))] =
                try RecordCoding.decode(StoredClientCertificates.self, from: record.value)
        }
        let registry = CertificateRegistry(
            state ?? CertificateState(), stored, nowSeconds: Int64(Date().timeIntervalSince1970))
        return Read(
            registry: registry, keys: keys,
            isSame: .modRevision(key: keys.certificateState, equals: known?.modRevision ?? 0),
            retired: stored.keys.filter {
                registry.clients[$0] == nil && registry.expired[$0] == nil && $0 != name
            })
    }

    /// Returns a certificate only after it has been recorded, so that it can always be revoked.
    func issue(to name: String) async throws -> CertificateInfo {
        let own = try await bricks.local.mirror.identity(of: cluster.store).peer
        return try await change(of: name) { registry, keys in
            try registry.checkLimit(for: name)
            let order = CertificateCalls.Order(name: name, trusted: registry.state.trusted)
            let answers = await bricks.perform(CertificateCalls.issue, order, on: [own])
            guard let made = try answers[own]?.get() else {
                throw GD2Error(
                    .unavailable, "cannot issue the certificate: gd2-brickd is not responding")
            }
            let end = try Date(made.expires, strategy: .iso8601).timeIntervalSince1970
            let issued = IssuedCertificate(
                serial: made.serial, generation: registry.state.generation, endSeconds: Int64(end))
            let record = StoredClientCertificates(
                certificates: registry.clients[name, default: []] + [issued])
            let value = try RecordCoding.encode(record)
            return (made, [.put(key: keys.clientCertificates + name, value: value)])
        }
    }

    func revoke(_ name: String) async throws {
        try await change(of: name) { registry, keys in
            try registry.revoke(name)
            return ((), [.delete(key: keys.clientCertificates + name)])
        }
    }

    func rotate(_ spec: CertificateRotationReq) async throws {
        try await update { try $0.rotate(spec) }
    }

    func update(_ body: (inout CertificateRegistry) throws -> Void) async throws {
        try await change(of: nil) { registry, _ in
            try body(&registry)
            return ((), [])
        }
    }

    private func change<Value>(
        of name: String?,
        _ body: (inout CertificateRegistry, StoreKeys) async throws -> (Value, [StoreAPI.Operation])
    ) async throws -> Value {
        try await cluster.gates.require(.networks)
        for _ in 0..<Limits.storeTries {
            _ = try await cluster.fresh()
            var read = try await read(name)
            let keys = read.keys
            let (value, own) = try await body(&read.registry, keys)
            var writes = own
            writes.append(
                .put(
                    key: keys.certificateState, value: try RecordCoding.encode(read.registry.state))
            )
            for name in read.retired.prefix(Limits.preparedWithCommit) {
                writes.append(.delete(key: keys.clientCertificates + name))
            }
            let result = try await cluster.store.txn(
                if: [read.isSame], then: ChangeReceipt.adding(to: writes))
            if result.succeeded { return value }
        }
        throw GD2Error(.conflict, "another request is changing the certificates; try again")
    }
}

extension CertificateRegistry {
    mutating func rotate(_ spec: CertificateRotationReq) throws(GD2Error) {
        if spec.finish == true {
            try finishRotation(force: spec.force == true)
        } else {
            try beginRotation()
        }
    }
}
