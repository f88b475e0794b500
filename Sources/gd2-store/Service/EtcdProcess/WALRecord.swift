typealias WALBytes = Slice<UnsafeRawBufferPointer>

/// One record of etcd's write-ahead log (wal/decoder.go, walpb/record.proto).
///
/// A frame is a little-endian 64-bit length, the record, and padding to a multiple of 8 bytes. If
/// there is padding, the top byte of the length is 0x80 plus its size.
struct WALRecord {
    static let entryType: UInt64 = 2

    let type: UInt64
    /// The CRC-32C of the data of all records up to this one, across segments.
    let crc: UInt32
    let data: WALBytes
    /// The offset of the next frame.
    let end: Int

    /// Returns nil at the end of the segment, and for a torn or damaged frame.
    init?(_ segment: UnsafeRawBufferPointer, at offset: Int) {
        let start = offset + 8
        guard start <= segment.count else { return nil }
        let header = segment.loadUnaligned(fromByteOffset: offset, as: UInt64.self).littleEndian
        let count = Int(header & 0x00ff_ffff_ffff_ffff)
        end = start + count + (header >> 63 == 1 ? Int(header >> 56 & 7) : 0)
        guard end <= segment.count else { return nil }
        // A full segment has about 500,000 records, so this avoids ProtobufFields, which allocates.
        var rest = segment[start..<start + count]
        guard rest.popFirst() == 0x08, let type = rest.popVarint(), rest.popFirst() == 0x10,
            let crc = rest.popVarint().flatMap({ UInt32(exactly: $0) })
        else { return nil }
        if !rest.isEmpty {
            guard rest.popFirst() == 0x1a, rest.popVarint() == UInt64(rest.count) else {
                return nil
            }
        }
        (self.type, self.crc, data) = (type, crc, rest)
    }

    /// Returns a frame with a different protobuf message as its data, but the same checksum. All
    /// later records therefore stay valid, and one atomic file replacement completes the change.
    ///
    /// The message gets an extra fixed32 field, number 15, which protobuf decoders skip. Its value
    /// is found by running the CRC backwards from the required result.
    func frame(replacingData message: [UInt8], after seed: UInt32) -> [UInt8] {
        var data = message + [15 << 3 | 5]
        var register = ~crc
        for _ in 0..<32 {
            register = register >> 31 == 1 ? (register ^ Self.polynomial) << 1 | 1 : register << 1
        }
        data += Self.bytes(of: register ^ ~Self.crc(of: data, after: seed))
        return Self.frame(type: type, crc: crc, data: data)
    }

    static func frame(type: UInt64, crc: UInt32, data: [UInt8]) -> [UInt8] {
        let record = ProtobufFields.encode([1: type, 2: UInt64(crc)], bytes: data, as: 3)
        let padding = (8 - record.count % 8) % 8
        let top: UInt64 = padding == 0 ? 0 : UInt64(0x80 | padding) << 56
        return bytes(of: UInt64(record.count) | top) + record + Array(repeating: 0, count: padding)
    }

    static func crc(of data: some Sequence<UInt8>, after seed: UInt32) -> UInt32 {
        var register = ~seed
        for byte in data {
            register ^= UInt32(byte)
            for _ in 0..<8 { register = register >> 1 ^ (register & 1 == 1 ? polynomial : 0) }
        }
        return ~register
    }

    private static let polynomial: UInt32 = 0x82f6_3b78

    private static func bytes(of number: some FixedWidthInteger) -> [UInt8] {
        withUnsafeBytes(of: number.littleEndian) { Array($0) }
    }
}

/// The fields of a protobuf message that has only varints and byte strings, by field number.
struct ProtobufFields {
    private(set) var numbers: [UInt64: UInt64] = [:]
    private(set) var bytes: [UInt64: WALBytes] = [:]

    init?(_ message: WALBytes) {
        var rest = message
        while !rest.isEmpty {
            guard let tag = rest.popVarint(), let value = rest.popVarint() else { return nil }
            if tag & 7 == 0 {
                numbers[tag >> 3] = value
            } else if tag & 7 == 2, value <= rest.count {
                bytes[tag >> 3] = rest.prefix(Int(value))
                rest = rest.dropFirst(Int(value))
            } else {
                return nil
            }
        }
    }

    /// Encodes a message whose last field is a byte string.
    static func encode(_ numbers: [UInt64: UInt64], bytes: [UInt8], as field: UInt64) -> [UInt8] {
        var message: [UInt8] = []
        for (number, value) in numbers.sorted(by: { $0.key < $1.key }) {
            message += varint(number << 3) + varint(value)
        }
        message += varint(field << 3 | 2) + varint(UInt64(bytes.count))
        return message + bytes
    }

    private static func varint(_ value: UInt64) -> [UInt8] {
        value < 0x80 ? [UInt8(value)] : [UInt8(value & 0x7f) | 0x80] + varint(value >> 7)
    }
}

extension WALBytes {
    fileprivate mutating func popVarint() -> UInt64? {
        var (value, shift): (UInt64, UInt64) = (0, 0)
        while shift < 64, let byte = popFirst() {
            value |= UInt64(byte & 0x7f) << shift
            if byte < 0x80 { return value }
            shift += 7
        }
        return nil
    }
}
