import EventLoops
import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import StoreTesting
import TemporaryFolder
import TestTiming
import Testing

@Suite struct PersistenceTests {
    private let store = InMemoryStore(
        identity: StoreIdentity(
            cluster: ClusterID(high: 0, low: 1), peer: PeerID(high: 0, low: 1), epoch: Epoch(1)))

    @Test(arguments: [false, true]) func aViewIsPersistedOnDemand(isRestored: Bool) async throws {
        try await TemporaryFolder.with { directory in
            let open = {
                StoreMirror(
                    store: store, prefixes: { [$0.volumes] }, stateFile: directory + "/view",
                    log: Logger(label: "test"), maySave: { _ in false })
            }
            let mirror = open()
            try await withThrowingDiscardingTaskGroup { group in
                group.addTask { try? await mirror.run() }
                let view = try await mirror.first(timeout: .untilTheTestEnds) { $0.identity != nil }
                if isRestored {
                    await store.raiseEpoch()
                    try await until { mirror.view.identity != view.identity }
                }
                mirror.persist(view)
                #expect(open().view.identity == view.identity)
                group.cancelAll()
            }
        }
    }

    @Test func aLowerRevisionIsNotSavedBeforeItIsApplied() async throws {
        let (applied, identity) = (AppliedView(), try await store.identity())
        applied.record(MirrorView(identity: identity, revision: 10))
        #expect(!applied.hasEpoch(of: MirrorView(identity: identity, revision: 9)))
    }
}
