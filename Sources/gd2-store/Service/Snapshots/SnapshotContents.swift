import EtcdAPI
import GD2Error
import GlusterModel
import NIOPosix
import StoreAPI
import StoreMirror
import StoreSchema
import SwiftProtobuf

/// The cluster, nodes and volumes in a store snapshot.
struct SnapshotContents: Sendable {
    let cluster: ClusterID
    let epoch: Epoch
    let schema: Int
    let state: ClusterState

    /// A snapshot of an external etcd can hold several clusters. `own` then selects one.
    static func read(_ path: String, own: StoreIdentity) async throws -> SnapshotContents {
        do {
            return try await NIOThreadPool.singleton.runIfActive {
                try SnapshotContents(records(in: path), own: own)
            }
        } catch {
            throw GD2Error(
                .invalid, "cannot read the store snapshot: \(error); choose another snapshot")
        }
    }

    private init(_ records: [ClusterID: [String: KeyValue]], own: StoreIdentity) throws {
        let epochs = records.compactMap { cluster, values in
            values[StoreKeys(cluster: cluster).epoch].map { (cluster: cluster, record: $0) }
        }
        let only = epochs.count == 1 ? epochs.first : nil
        guard let found = only ?? epochs.first(where: { $0.cluster == own.cluster }) else {
            throw GD2Error(.invalid, "expected one gd2 cluster, found \(epochs.count)")
        }
        let values = records[found.cluster] ?? [:]
        cluster = found.cluster
        epoch = try RecordCoding.decode(StoredEpoch.self, from: found.record.value).epoch
        let identity = StoreIdentity(cluster: cluster, peer: own.peer, epoch: epoch)
        let version = try values[identity.keys.schemaVersion].map {
            try RecordCoding.decode(StoredSchemaVersion.self, from: $0.value).version
        }
        schema = version ?? SchemaPlan.first
        state = ClusterState(
            MirrorView(identity: identity, revision: 1, values: MirroredValues(values.values)))
    }

    /// The bucket `key` has one entry for each change, ordered by a revision of 17 bytes. A
    /// deletion appends one byte to its revision (etcd's mvcc package, `isTombstone`).
    private static func records(in path: String) throws -> [ClusterID: [String: KeyValue]] {
        var records: [ClusterID: [String: KeyValue]] = [:]
        try BoltFile.read(bucket: "key", of: path) { revision, bytes in
            let record = KeyValue(try Mvccpb_KeyValue(serializedBytes: [UInt8](bytes)))
            let parts = record.key.split(separator: "/", maxSplits: 3).map { String($0) }
            guard parts.count == 4, ["cluster", "peers", "volumes"].contains(parts[2]),
                let cluster = ClusterID(parts[1])
            else { return }
            records[cluster, default: [:]][record.key] = revision.count > 17 ? nil : record
        }
        return records
    }
}
