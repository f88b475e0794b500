import FeatureModel
import Logging
import ServiceLifecycle
import StoreAPI
import StoreSchema

/// Simulates the next version by adding two unknown fields to each volume's options. One field is
/// harmless to older readers. The other is not, so it is behind a feature gate.
struct Notes: Service {
    static let gate = FeatureGate("notes", schema: Features.build.newest + 1)

    let store: StoreClient
    let build: SuiteBuild
    let log: Logger

    private struct Options: Codable {
        var schema: Int
        var note: String?
        var gatedNote: String?
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            var logged = ""
            while !Task.isCancelled {
                do { try await write() } catch {
                    if "\(error)" != logged {
                        log.notice("no notes", metadata: ["error": "\(error)"])
                    }
                    logged = "\(error)"
                }
                do { try await Task.sleep(for: .milliseconds(500)) } catch { return }
            }
        }
    }

    private func write() async throws {
        let keys = try await store.identity().keys
        let found = try await store.list(prefix: keys.volumes).values.filter {
            $0.key.hasSuffix("/options")
        }
        for value in found {
            try await change(value) { if $0.note == nil { $0.note = build.version } }
        }
        try await FeatureGates(store: store, build: build).require(Self.gate)
        for value in found { try await change(value) { $0.gatedNote = build.version } }
    }

    /// If another writer changes the record concurrently, the next poll retries the update.
    private func change(_ value: KeyValue, _ body: (inout Options) -> Void) async throws {
        var options = try RecordCoding.decode(Options.self, from: value.value)
        body(&options)
        let bytes = try RecordCoding.encode(options, updating: value.value)
        guard bytes != value.value else { return }
        _ = try await store.txn(
            if: [.modRevision(key: value.key, equals: value.modRevision)],
            then: [.put(key: value.key, value: bytes)])
    }
}
