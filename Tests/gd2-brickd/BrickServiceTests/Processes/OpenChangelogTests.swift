import FoundationEssentials
import Glibc
import HostSystem
import TemporaryFolder
import Testing

@testable import BrickService

@Suite(.enabled(if: geteuid() == 0, "trusted extended attributes need root"))
struct OpenChangelogTests {
    private static let header = "GlusterFS Changelog | version: v1.2 | encoding : 2\n"
    private static let record = "D\(String(repeating: "1", count: 36))\0"
    private static let summary = "trusted.glusterfs.htime"

    /// `owner` is the brick that wrote the index. The changelog was last written at 1_700_000_000.
    private func close(
        _ contents: String, in brick: String, owner: String? = nil, newest: Int = 1_699_999_990
    ) throws -> (records: [String], summary: String, isLeft: Bool, isIntact: Bool) {
        let root = "\(brick)/.glusterfs/changelogs"
        let (index, file) = ("\(root)/htime/HTIME.1", "\(root)/CHANGELOG")
        try FileManager.default.createDirectory(
            atPath: "\(root)/htime", withIntermediateDirectories: true)
        let first = "\(owner ?? brick)/.glusterfs/changelogs/2023/11/14/changelog.\(newest)\0"
        try DurableFile.replace(index, with: Array(first.utf8))
        try DurableFile.replace(file, with: Array(contents.utf8))
        let time = Date(timeIntervalSince1970: 1_700_000_000)
        try FileManager.default.setAttributes([.modificationDate: time], ofItemAtPath: file)
        Xattrs("\(root)/htime").set("trusted.glusterfs.current_htime", to: Array("HTIME.1".utf8))
        Xattrs(index).set(Self.summary, to: Array("\(newest):1".utf8))

        let isIntact = try OpenChangelog(brick: brick).close()
        _ = try OpenChangelog(brick: brick).close()

        let bytes: [UInt8] = try DurableFile.read(index, atMost: 4_096) ?? []
        let records = bytes.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
        let summary: [UInt8] = Xattrs(index).read(Self.summary, atMost: 64) ?? []
        return (
            Array(records.dropFirst()), String(decoding: summary, as: UTF8.self),
            FileStatus(file) != nil, isIntact
        )
    }

    @Test(arguments: [(1_699_999_990, 1_700_000_000), (1_700_000_000, 1_700_000_001)])
    func theLastChangesAreIndexedAfterAllOthers(newest: Int, time: Int) throws {
        try TemporaryFolder.with(onDisk: true) { brick in
            let found = try close(Self.header + Self.record, in: brick, newest: newest)
            let closed = "\(brick)/.glusterfs/changelogs/2023/11/14/CHANGELOG.\(time)"
            #expect(found.records == [closed])
            #expect(found.summary == "\(time):2" && !found.isLeft && found.isIntact)
            let bytes = try DurableFile.read(closed, atMost: 100)
            #expect(bytes == Array((Self.header + Self.record).utf8))
        }
    }

    @Test func aPartialRecordIsCutOff() throws {
        try TemporaryFolder.with(onDisk: true) { brick in
            let found = try close(Self.header + Self.record + "E123", in: brick)
            let bytes = try DurableFile.read(try #require(found.records.first), atMost: 100)
            #expect(bytes == Array((Self.header + Self.record).utf8) && !found.isIntact)
        }
    }

    @Test func aChangelogOfZerosIsNotIndexed() throws {
        try TemporaryFolder.with(onDisk: true) { brick in
            let found = try close(String(repeating: "\0", count: 99), in: brick)
            #expect(found.records.isEmpty && !found.isIntact)
        }
    }

    @Test func aChangelogWithoutChangesIsDeleted() throws {
        try TemporaryFolder.with(onDisk: true) { brick in
            let found = try close(Self.header, in: brick)
            #expect(found.records.isEmpty && !found.isLeft)
        }
    }

    @Test func theIndexOfAnotherBrickIsNotChanged() throws {
        try TemporaryFolder.with(onDisk: true) { brick in
            let found = try close(Self.header + Self.record, in: brick, owner: "/origin")
            #expect(found.records.isEmpty && found.isLeft)
        }
    }
}
