import Crypto
import Formats
import FoundationEssentials
import StoreAPI

/// The file of a large view, to which changes are appended: a line with the format, then blocks.
/// The first has all keys. A block is its body and the body's SHA-256, as XDR (RFC 4506):
///
///     opaque head<>;   /* JSON */
///     struct { string key<>; hyper modified; hyper created; opaque value<>; } entries[];
///
/// A key that was deleted has `modified` 0. A crash may leave part of a last block.
enum ViewLog {
    static let format = Array("gd2-view-2\n".utf8)

    private struct Head: Codable {
        var identity: StoreIdentity?
        var revision: Int64
        var prefixes: [String]
    }

    /// `keys`: nil for all.
    static func block(_ view: MirrorView, _ prefixes: [String], keys: Set<String>?) throws
        -> [UInt8]
    {
        var body = XDRWriter()
        let head = Head(identity: view.identity, revision: view.revision, prefixes: prefixes)
        body.put(opaque: try RecordCoding.encode(head))
        func put(_ key: String, _ value: KeyValue?) {
            body.put(string: key)
            body.put(UInt64(bitPattern: value?.modRevision ?? 0))
            body.put(UInt64(bitPattern: value?.createRevision ?? 0))
            body.put(opaque: value?.value ?? [])
        }
        if let keys {
            for key in keys { put(key, view.values[key]) }
        } else {
            for value in view.values.all { put(value.key, value) }
        }
        var block = XDRWriter(capacity: body.bytes.count + 64)
        block.put(opaque: body.bytes)
        block.put(opaque: Array(SHA256.hash(data: body.bytes)))
        return block.bytes
    }

    /// Reads up to the last complete block.
    static func read(_ bytes: [UInt8]) throws -> (view: MirrorView, prefixes: [String]) {
        var file = XDRReader(bytes.dropFirst(format.count))
        var (values, head) = (MirroredValues(), Head?.none)
        let limit = Limits.fileBytes
        while let body = try? file.opaque(limit: limit), let sum = try? file.opaque(limit: limit),
            SHA256.hash(data: body).elementsEqual(sum)
        {
            var block = XDRReader(body)
            head = try RecordCoding.decode(Head.self, from: Array(block.opaque(limit: limit)))
            while block.left > 0 {
                let key = String(decoding: try block.opaque(limit: limit), as: UTF8.self)
                let modified = Int64(bitPattern: try block.uint64())
                let created = Int64(bitPattern: try block.uint64())
                let value = Array(try block.opaque(limit: limit))
                values[key] =
                    modified == 0
                    ? nil
                    : KeyValue(
                        key: key, value: value, createRevision: created, modRevision: modified)
            }
        }
        guard let head else { throw ViewFileError.damaged("its first block is incomplete") }
        let view = MirrorView(identity: head.identity, revision: head.revision, values: values)
        return (view, head.prefixes)
    }
}
