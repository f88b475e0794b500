import Foundation
import GlusterModel
import Seeded
import TemporaryFolder
import Testing

@testable import StoreService

/// Tests/e2e/bad-address.sh checks the same with a log that etcd wrote.
@Suite struct MemberURLRepairTests {
    private static let invalid = "https://10.0.0.3/24:2380"

    private static func update(_ url: String, member: UInt64 = 7) -> [UInt8] {
        let json = Array(#"{"id":\#(member),"peerURLs":["\#(url)"]}"#.utf8)
        let change = ProtobufFields.encode([1: 9, 2: 2, 3: member], bytes: json, as: 4)
        return ProtobufFields.encode([1: 1, 2: 3, 3: 40], bytes: change, as: 4)
    }

    /// A checksum record, the entries, and preallocated space.
    private static func segment(_ entries: [[UInt8]], crc seed: UInt32 = 0) -> [UInt8] {
        var crc = seed
        var bytes = WALRecord.frame(type: 4, crc: crc, data: [])
        for entry in entries {
            crc = WALRecord.crc(of: entry, after: crc)
            bytes += WALRecord.frame(type: 2, crc: crc, data: entry)
        }
        return bytes + [UInt8](repeating: 0, count: 64)
    }

    /// Returns the entries up to the first one with a wrong checksum.
    private static func entries(_ segment: [UInt8]) -> [[UInt8]] {
        segment.withUnsafeBytes { bytes in
            var entries: [[UInt8]] = []
            var last = WALRecord(bytes, at: 0)
            while let previous = last, let record = WALRecord(bytes, at: previous.end),
                WALRecord.crc(of: record.data, after: previous.crc) == record.crc
            {
                entries.append(Array(record.data))
                last = record
            }
            return entries
        }
    }

    private static func repair(_ segment: [UInt8]) throws -> (urls: [String], segment: [UInt8]) {
        try TemporaryFolder.with { directory in
            try FileManager.default.createDirectory(
                atPath: directory + "/member/wal", withIntermediateDirectories: true)
            let file = URL(filePath: directory + "/member/wal/0-0.wal")
            try Data(segment).write(to: file)
            let urls = try MemberURLRepair.repair(dataDirectory: directory)
            return (urls, [UInt8](try Data(contentsOf: file)))
        }
    }

    @Test func checksumIsCRC32C() {
        #expect(WALRecord.crc(of: "123456789".utf8, after: 0) == 0xe306_9283)
    }

    @Test(arguments: 1...10 as ClosedRange<UInt64>)
    func changesOnlyInvalidURLsAndKeepsChecksumsValid(seed: UInt64) throws {
        var random = SplitMix(seed: seed)
        let member = random.next()
        let before = [
            random.bytes(50), Self.update(Self.invalid, member: member),
            Self.update("https://10.0.0.3:2380"), Self.update(Self.invalid), random.bytes(300),
        ]
        let crc = UInt32.random(in: 0 ... .max, using: &random)
        let repaired = try Self.repair(Self.segment(before, crc: crc))
        #expect(repaired.urls == [Self.invalid, Self.invalid])
        let after = Self.entries(repaired.segment)
        try #require(after.count == before.count)
        #expect([0, 2, 4].allSatisfy { after[$0] == before[$0] })
        let placeholder = MemberURLRepair.placeholder(member: member)
        #expect(PeerPort(memberURL: placeholder) != nil)
        #expect(after[1].starts(with: Self.update(placeholder, member: member)))
        #expect(try Self.repair(repaired.segment).segment == repaired.segment)
    }

    @Test func entryWithWrongChecksumIsNotRepaired() throws {
        var segment = Self.segment([Self.update(Self.invalid)])
        let slash = try #require(segment.lastIndex(of: UInt8(ascii: "/")))
        segment[slash + 1] = UInt8(ascii: "1")
        #expect(try Self.repair(segment).segment == segment)
    }

    @Test(arguments: [1, 2, 3] as [UInt64])
    func damagedSegmentsAreReadWithinBounds(seed: UInt64) {
        var random = SplitMix(seed: seed)
        let entry = Self.update(Self.invalid)
        for _ in 0..<500 {
            for bent in [random.bend(Self.segment([entry])), Self.segment([random.bend(entry)])] {
                let patches = bent.withUnsafeBytes { MemberURLRepair.patches(for: $0) }
                #expect(patches.allSatisfy { $0.range.upperBound <= bent.count })
            }
        }
    }
}
