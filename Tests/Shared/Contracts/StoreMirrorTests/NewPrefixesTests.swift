import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import StoreTesting
import TemporaryFolder
import Testing

/// During an upgrade, a program may be newer than gd2-store on its node.
@Suite struct NewPrefixesTests {
    private static let identity = StoreIdentity(
        cluster: ClusterID(high: 1, low: 1), peer: PeerID(high: 2, low: 2), epoch: Epoch(1))
    private let store = InMemoryStore(identity: identity)
    private let keys = identity.keys

    @Test func newPrefixesAreWatchedOnceTheStoreSupportsThem() async throws {
        try await TemporaryFolder.with { directory in
            let (old, new) = (
                keys.clusterOptions,
                keys.featureRecords("quota", of: VolumeID(high: 0, low: 1)) + "x"
            )
            await store.refuse([keys.features])
            let mirror = StoreMirror(
                store: store, prefixes: { [$0.prefix + "options/"] },
                newPrefixes: { [$0.features] }, stateFile: directory + "/view",
                log: Logger(label: "test"))
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await mirror.run() }
                let first = try await store.txn(
                    if: [], then: [.put(key: old, value: [1]), .put(key: new, value: [2])])
                let view = try await mirror.wait(for: first.revision, timeout: .untilTheTestEnds)
                #expect(view.values[old]?.value == [1] && view.values[new] == nil)
                await store.refuse([])
                let later = try await mirror.first(timeout: .untilTheTestEnds) {
                    $0.values[new] != nil && $0.freshness == .current
                }
                #expect(later.values[old]?.value == [1] && later.values[new]?.value == [2])
                group.cancelAll()
            }
        }
    }

    @Test func aStoreThatIsReplacedJustBeforeTheWatchIsNoticed() async throws {
        try await TemporaryFolder.with { directory in
            let key = keys.features + "x"
            _ = try await store.txn(if: [], then: [.put(key: key, value: [2])])
            await store.refuse([keys.features])
            await store.endRefusalsAtNextWatch()
            let mirror = StoreMirror(
                store: store, prefixes: { [$0.prefix + "options/"] },
                newPrefixes: { [$0.features] }, stateFile: directory + "/view",
                log: Logger(label: "test"))
            async let _ = mirror.run()
            let view = try await mirror.first(timeout: .untilTheTestEnds) { $0.values[key] != nil }
            #expect(view.values[key]?.value == [2])
        }
    }
}
