import Crypto
import EtcdAPI
import Foundation
import GlusterModel
import StoreAPI
import SwiftProtobuf

/// Builds a store snapshot: a bbolt file with one branch page, and one leaf for each change.
struct TestSnapshot {
    let keys: StoreKeys
    private var leaves: [[UInt8]] = []

    static let pageBytes = 512

    init(_ cluster: ClusterID, peers: [Peer]) throws {
        keys = StoreKeys(cluster: cluster)
        try put(keys.epoch, StoredEpoch(Epoch(4)))
        for peer in peers { try put(keys.peer(peer.id), peer) }
    }

    mutating func put(_ key: String, _ value: some Encodable) throws {
        try add(key, RecordCoding.encode(value), revisionBytes: 17)
    }

    mutating func delete(_ key: String) throws { try add(key, [], revisionBytes: 18) }

    mutating func set(schema: Int) throws {
        try put(keys.schemaVersion, StoredSchemaVersion(schema))
    }

    /// The pages are the meta page, the list of buckets, the branch and the leaves.
    var database: [UInt8] {
        let meta = Self.words(0xED0C_DAED, 2, Self.pageBytes, 0, 1, 0)
        var (branch, next) = ([UInt8](), 3)
        for leaf in leaves {
            branch += Self.words(0, 0, next, 0)
            next += leaf.count / Self.pageBytes
        }
        let first: [[UInt8]] = [
            Self.page(flags: 4, count: 0, meta),
            Self.leaf(Array("key".utf8), Self.words(2, 0, 0, 0)),
            Self.page(flags: 1, count: leaves.count, branch),
        ]
        return Array((first + leaves).joined())
    }

    /// Writes the file as glustercli does, and returns its path.
    func write(in directory: String) throws -> String {
        let path = directory + "/import-1-copy.db"
        try Data(database + [UInt8](SHA256.hash(data: database))).write(to: URL(filePath: path))
        return path
    }

    private mutating func add(_ key: String, _ value: [UInt8], revisionBytes: Int) throws {
        var record = Mvccpb_KeyValue()
        (record.key, record.value) = (Data(key.utf8), Data(value))
        let revision = [UInt8](repeating: UInt8(leaves.count), count: revisionBytes)
        leaves.append(Self.leaf(revision, try record.serializedBytes()))
    }

    private static func leaf(_ key: [UInt8], _ value: [UInt8]) -> [UInt8] {
        page(flags: 2, count: 1, words(0, 16, key.count, value.count) + key + value)
    }

    private static func page(flags: Int, count: Int, _ body: [UInt8]) -> [UInt8] {
        let overflow = (body.count + 15) / pageBytes
        let bytes = words(0, 0, flags | count << 16, overflow) + body
        let padding = (overflow + 1) * pageBytes - bytes.count
        return bytes + [UInt8](repeating: 0, count: padding)
    }

    private static func words(_ numbers: Int...) -> [UInt8] {
        numbers.map { UInt32($0) }.withUnsafeBytes { [UInt8]($0) }
    }
}
