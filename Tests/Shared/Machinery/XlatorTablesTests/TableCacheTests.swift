import Foundation
import HostSystem
import Testing

@testable import XlatorTables

struct TableCacheTests {
    private static let stamp = XlatorDirectory.Stamp(directory: "/lib/10.3", files: 3, newest: 7)

    @Test func aCacheIsReadForTheSameFilesOnly() async throws {
        try await Scratch.with { scratch in
            let cache = TableCache(path: scratch.path + "/cache")
            #expect(try cache.load(for: Self.stamp) == nil)
            try cache.save(XlatorTableTests.table, for: Self.stamp)
            #expect(try cache.load(for: Self.stamp) == XlatorTableTests.table)
            var other = Self.stamp
            other.newest -= 1
            #expect(try cache.load(for: other) == nil)
            other = Self.stamp
            other.directory = "/lib/11.1"
            #expect(try cache.load(for: other) == nil)
            other = Self.stamp
            other.files = 4
            #expect(try cache.load(for: other) == nil)
        }
    }

    @Test func aCorruptedCacheIsReported() async throws {
        try await Scratch.with { scratch in
            let path = scratch.path + "/cache"
            let cache = TableCache(path: path)
            try cache.save(XlatorTableTests.table, for: Self.stamp)
            let whole = try Data(contentsOf: URL(fileURLWithPath: path))
            for place in stride(from: 0, to: whole.count, by: 7) {
                var bent = whole
                bent[place] ^= 0x10
                try bent.write(to: URL(fileURLWithPath: path))
                #expect(throws: TableCacheError.self) { try cache.load(for: Self.stamp) }
                try whole.prefix(place).write(to: URL(fileURLWithPath: path))
                #expect(throws: TableCacheError.self) { try cache.load(for: Self.stamp) }
            }
        }
    }

    @Test func theNewestVersionIsFoundAndAnUpdateIsSeen() async throws {
        try await Scratch.with { scratch in
            for version in ["9.6", "10.3", "10.12", "11"] {
                let category = "\(scratch.path)/lib64/glusterfs/\(version)/xlator/cluster"
                try FileManager.default.createDirectory(
                    atPath: category, withIntermediateDirectories: true)
            }
            try FileManager.default.removeItem(atPath: scratch.path + "/lib64/glusterfs/11/xlator")
            try FileManager.default.createDirectory(
                atPath: scratch.path + "/libexec/glusterfs", withIntermediateDirectories: true)
            try scratch.write("", to: "libexec/glusterfs/glfsheal")
            let found = try #require(GlusterInstallation.find(below: ["/none", scratch.path]))
            #expect(found.helpers == scratch.path + "/libexec/glusterfs")
            let directory = XlatorDirectory(path: found.modules)
            #expect(directory.path.hasSuffix("/glusterfs/10.12"))
            #expect(directory.stamp() == nil)
            try scratch.write("1", to: "lib64/glusterfs/10.12/xlator/cluster/afr.so")
            let first = try #require(directory.stamp())
            #expect((first.version, first.files) == ("10.12", 1))
            #expect(directory.stamp() == first)
            let file = directory.path + "/xlator/cluster/afr.so"
            try FileManager.default.setAttributes(
                [.modificationDate: Date(timeIntervalSince1970: 1)], ofItemAtPath: file)
            #expect(directory.stamp() != first)
            #expect(found.certificateDirectory == nil)
            try FileManager.default.createDirectory(
                atPath: found.modules + "/rpc-transport", withIntermediateDirectories: true)
            try scratch.write(
                "/a\0/etc/ssl/glusterfs.pem\0b", to: "lib64/glusterfs/10.12/rpc-transport/socket.so"
            )
            #expect(found.certificateDirectory == "/etc/ssl")
            #expect(GlusterInstallation.find(below: ["/none"]) == nil)
        }
    }
}
