import FoundationEssentials
import GlusterModel
import Logging
import ServiceLifecycle
import StoreAPI
import StoreSchema

/// Publishes the builds of this node's programs. On the leader's node, also upgrades the store's
/// schema to the newest version that all programs on all nodes can read.
struct SchemaController: Service {
    let state: StoreState
    let peers: PeerDirectory
    let schema: SchemaGuard
    /// Not schema-guarded, so that even an incompatible build can report itself.
    let store: any KeyValueStore
    let file: SchemaFile
    /// Whether this node is responsible for upgrading the schema.
    let decides: @Sendable () -> Bool

    private var log: Logger { schema.log }
    private var keys: StoreKeys { state.keys }
    private var own: String { keys.builds(of: peers.own) }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                let seen = state.changes.number
                var isDone = peers.isCurrent
                do { try await reconcile() } catch {
                    isDone = false
                    log.debug("failed to check the store schema", metadata: ["error": "\(error)"])
                }
                do {
                    try await state.changes.pause(since: seen) { [isDone] in isDone && isReported }
                } catch { return }
            }
        }
    }

    /// Reports this node's builds and reads the schema version. Runs before any other store access.
    func begin() async throws {
        var found = try await store.get(keys.schemaVersion)
        if found == nil, !state.identity.hasJoined {
            let first = StoredSchemaVersion(schema.build.newest)
            _ = try await store.txn(
                if: [.createRevision(key: keys.schemaVersion, equals: 0)],
                then: [.put(key: keys.schemaVersion, value: try RecordCoding.encode(first))])
            found = try await store.get(keys.schemaVersion)
        }
        guard let found else { return schema.take(present: SchemaPlan.first) }
        let version = try RecordCoding.decode(StoredSchemaVersion.self, from: found.value).version
        // A removed node has no record and must not write one.
        let isPeer = try await store.get(keys.peer(peers.own)) != nil
        if isPeer || !state.identity.hasJoined { try await report() }
        take(version)
    }

    func reconcile() async throws {
        guard schema.present != nil, peers.isCurrent,
            let present = peers.schemaVersion
        else { return }
        take(present)
        if !isReported { try await report() }
        if decides(), schema.refusal == nil { try await raise(from: present) }
    }

    /// Whether the store has the current builds of this node's programs.
    private var isReported: Bool {
        let known = peers.builds[peers.own] ?? [:]
        return !peers.knows(peers.own) || schema.programs(before: known) == known
    }

    private func take(_ present: Int) {
        let isNotable = schema.present != present
        schema.take(present: present)
        if isNotable { file.note(present) }
    }

    // MARK: This node

    private func report() async throws {
        for _ in 0..<5 {
            guard let version = try await store.get(keys.schemaVersion) else { return }
            let found = try await store.get(own)
            let before = try found.map {
                try RecordCoding.decode(StoredBuilds.self, from: $0.value).programs
            }
            let now = StoredBuilds(programs: schema.programs(before: before ?? [:]))
            if now.programs == before { return }
            let value =
                try found.map { try RecordCoding.encode(now, updating: $0.value) }
                ?? RecordCoding.encode(now)
            var changes: [StoreAPI.Operation] = [.put(key: own, value: value)]
            // Force a concurrent schema upgrade, which has not seen the older program, to check
            // again.
            let was = before.map { NodeBuilds(name: "", programs: $0).newest } ?? .max
            if NodeBuilds(name: "", programs: now.programs).newest < was {
                changes.append(.put(key: keys.schemaVersion, value: version.value))
            }
            let result = try await store.txn(
                if: [
                    .modRevision(key: keys.schemaVersion, equals: version.modRevision),
                    .modRevision(key: own, equals: found?.modRevision ?? 0),
                ], then: changes)
            guard result.succeeded else { continue }
            let builds = now.programs.sorted { $0.key < $1.key }.map {
                "\($0.key) \($0.value.version)"
            }
            return log.info(
                "builds reported", metadata: ["builds": "\(builds.joined(separator: ", "))"])
        }
    }

    // MARK: The cluster

    private func raise(from present: Int) async throws {
        let known = peers.peers.values.map {
            NodeBuilds(name: $0.name, programs: peers.builds[$0.id] ?? [:])
        }
        guard SchemaPlan.next(present: present, nodes: known) != nil,
            let version = try await store.get(keys.schemaVersion)
        else { return }
        let stored = try RecordCoding.decode(StoredSchemaVersion.self, from: version.value)
        guard let next = SchemaPlan.next(present: stored.version, nodes: try await nodes()) else {
            return
        }
        var raised = stored
        raised.version = next
        let result = try await store.txn(
            if: [.modRevision(key: keys.schemaVersion, equals: version.modRevision)],
            then: [
                .put(
                    key: keys.schemaVersion,
                    value: try RecordCoding.encode(raised, updating: version.value))
            ])
        guard result.succeeded else { return }
        log.notice(
            "store schema upgraded", metadata: ["from": "\(stored.version)", "to": "\(next)"])
    }

    /// Reads from the store, because the view may be behind.
    private func nodes() async throws -> [NodeBuilds] {
        NodeBuilds.all(
            peers: try await store.list(prefix: keys.peers).values,
            builds: try await store.list(prefix: keys.builds).values, keys)
    }
}
