import Glibc
import GlusterModel
import Testing
import VolumeOptions

@testable import XlatorTables

/// Tests against the GlusterFS that `make setup` installs.
@Suite(.enabled(if: access("/usr/sbin/glusterfsd", F_OK) == 0, "GlusterFS is not installed"))
struct InstalledGlusterTests {
    @Test func everyInstalledXlatorIsRead() async throws {
        let table = try await helper.table(of: try #require(XlatorDirectory.installed()))
        #expect(table.failures == [])
        #expect(table.xlators.count > 50)
        #expect(table.xlators.map(\.options.count).reduce(0, +) > 500)
        let options = table.options
        let cache = try #require(options.option("cache-size", of: "performance/io-cache"))
        #expect(cache.type == .sizet)
        #expect(cache.minimum == 4_194_304)
        #expect(cache.maximum == nil)
        #expect(cache.defaultValue == "32MB")
        #expect(cache.description?.contains("cache") == true)
        let policy = try #require(
            options.option("favorite-child-policy", of: "cluster/replicate"))
        #expect(policy.allowed == ["none", "size", "ctime", "mtime", "majority"])
        #expect(policy == options.option("favorite-child-policy", of: "cluster/afr"))
        // A pattern: auth.addr.*.allow.
        #expect(options.option("auth.addr./brick.allow", of: "protocol/server") != nil)
        // This option belongs to the transport, which exports `options` as legacy xlators did.
        let backlog = try #require(
            options.option("transport.listen-backlog", of: "protocol/server"))
        #expect(backlog.defaultValue == "10")
        #expect(table.unmapped.contains("cluster/afr.afr-dirty-xattr"))
        #expect(!table.unmapped.contains("cluster/afr.choose-local"))
    }

    /// The built-in rows were generated from 10.3. Version 11 differs only in compression defaults.
    @Test func theInstalledTableMatchesTheBuiltInTable() async throws {
        let directory = try #require(XlatorDirectory.installed())
        let merged = OptionTable.standard.merging(try await helper.table(of: directory).options)
        var differences: [String] = []
        var described = 0
        for (old, new) in zip(OptionTable.standard.entries, merged.entries) {
            if new.description != nil { described += 1 }
            var bare = new
            bare.description = old.description
            if directory.release == .v11, old.key.hasPrefix("network.compression.") {
                bare.xlatorDefault = old.xlatorDefault
            }
            if bare != old { differences.append("\(old.key): \(old) -> \(bare)") }
        }
        #expect(differences == [])
        #expect(described > 250)
    }
}
