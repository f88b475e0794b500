import Foundation
import Testing

@testable import StoreService

@Suite struct EtcdUpgradeTests {
    private static func note(_ version: String, directory: String = "/etcd") -> EtcdUpgrade.Note {
        .init(
            version: version, binary: .init(path: "/e", bytes: 1, changed: 1), directory: directory)
    }

    @Test(arguments: [
        ("3.5.1", "3.5.16", false), ("3.4.23", "3.5.16", false), (nil, "3.5.26", false),
        ("3.5.26", "3.6.4", false), ("3.6.1", "3.6.4", false), ("3.5.31", "3.7.0", false),
        ("3.5.25", "3.6.4", true), ("3.4.23", "3.6.0", true), (nil, "3.6.12", true),
    ])
    func rejectsUnsupportedUpgradePaths(last: String?, next: String, isRefused: Bool) throws {
        let next = try #require(EtcdVersion(next))
        let found = EtcdUpgrade.refusal(
            from: last.map { Self.note($0) }, to: next, directory: "/etcd", hasData: true)
        #expect((found != nil) == isRefused)
        if let found { #expect(found.contains("install etcd 3.5.26")) }
    }

    @Test func acceptsNewAndRestoredData() {
        let next = EtcdVersion(3, 6, 4)
        let old = Self.note("3.5.16")
        #expect(EtcdUpgrade.refusal(from: old, to: next, directory: "/etcd", hasData: false) == nil)
        #expect(EtcdUpgrade.refusal(from: old, to: next, directory: "/new", hasData: true) == nil)
    }

    @Test func parsesUpstreamAndDebianVersions() {
        #expect(
            EtcdVersion(output: "etcd Version: 3.4.23\nGit SHA: GitNotFound\n")
                == EtcdVersion(3, 4, 23))
        #expect(EtcdVersion("3.5.16+dfsg") == EtcdVersion(3, 5, 16))
        #expect(EtcdVersion("3.6.0-rc.1") == EtcdVersion(3, 6, 0))
        for text in ["", "3.6", "3..1", "x.5.1", "3.5."] { #expect(EtcdVersion(text) == nil) }
    }

    /// The unit reports the reason and waits, then starts etcd once a compatible version is
    /// installed.
    @Test func remembersTheLastVersionAndRechecksAReplacedBinary() async throws {
        let files = FileManager.default
        let directory = files.temporaryDirectory.appending(path: "etcd-upgrade-\(UUID())").path
        defer { try? files.removeItem(atPath: directory) }
        try files.createDirectory(
            atPath: directory + "/etcd/member/wal", withIntermediateDirectories: true)
        try Data("x".utf8).write(to: URL(filePath: directory + "/etcd/member/wal/0.wal"))
        func install(_ version: String) throws {
            let text = "#!/bin/sh\necho 'etcd Version: \(version)'\n"
            try Data(text.utf8).write(to: URL(filePath: directory + "/program"))
            try files.setAttributes(
                [.posixPermissions: 0o755], ofItemAtPath: directory + "/program")
        }
        let role = RoleFile(
            binary: directory + "/program",
            arguments: [EtcdArguments.dataFlag + directory + "/etcd"])
        func refusal() async -> String? {
            var upgrade = EtcdUpgrade(stateDirectory: directory)
            return await upgrade.refusal(role)
        }
        try install("3.5.9")
        #expect(await refusal() == nil)
        try install("3.6.10")
        #expect(
            await refusal()?.hasPrefix(
                "cannot start etcd 3.6.10: the data was written by etcd 3.5.9")
                == true)
        try install("3.5.126")
        #expect(await refusal() == nil)
        try install("3.6.1")
        #expect(await refusal() == nil)
    }
}
