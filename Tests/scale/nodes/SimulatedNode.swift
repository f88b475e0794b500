import Certificates
import EtcdAPI
import EventLoops
import FoundationEssentials
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GRPCProtobuf
import GlusterModel
import Membership
import StoreAPI
import StoreSchema
import StoreService
import SwiftProtobuf
import Synchronization

/// A node that checks in, watches the store, and sends and serves probes.
final class SimulatedNode: Sendable {
    private typealias Client = GRPCClient<HTTP2ClientTransport.Posix>

    /// gd2-store's `Limits.urgentSearch` and `Limits.fedFor`.
    private static let urgent = Duration.seconds(4)
    private static let fedFor = Duration.seconds(5)

    private let number: Int
    private let record: NodeRecord
    private let options: ScaleNodes
    private let arrivals: Arrivals
    private let keys: StoreKeys
    private let pace: ClusterPace
    private let voters: [Client]
    private let monitors: [HostMonitor]
    private let hostEvents: HostEvents
    private let revision: Atomic<Int64>
    private let fedAt = Mutex(ContinuousClock.now)
    private let isTroubled = Atomic(false)

    init(_ number: Int, _ record: NodeRecord, _ options: ScaleNodes, _ arrivals: Arrivals) throws {
        (self.number, self.record, self.options, self.arrivals) = (
            number, record, options, arrivals
        )
        keys = StoreKeys(cluster: record.cluster ?? ClusterID(high: 0, low: 0))
        pace = ClusterPace(peers: options.peers)
        let events = HostEvents()
        let monitors = options.voter.indices.map { index in
            HostMonitor { events.send($0, of: index) }
        }
        (hostEvents, self.monitors) = (events, monitors)
        voters = try zip(options.voter, monitors).map {
            Client(transport: try record.transport(to: $0, options, monitor: $1))
        }
        revision = Atomic(TextFile.read(options.directory + "/revision").flatMap { Int64($0) } ?? 0)
    }

    func run() async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for voter in voters { group.addTask { try await voter.runConnections() } }
            group.addTask { try await self.serve() }
            group.addTask { try await self.probe() }
            var next = voters.indices.randomElement()
            var isStarted = false
            while true {
                let voter = if let next, isStarted { next } else { try await search(from: next) }
                monitors[voter].setProbing(true)
                let found = try await stay(with: voter, isStarted: isStarted)
                (next, isStarted) = (found ?? voter, found != nil)
                monitors[voter].setProbing(false)
            }
        }
    }

    /// Returns the index of a voter that responds. Follows gd2-store's `Upstream`.
    private func search(from last: Int?) async throws -> Int {
        defer { isTroubled.store(false, ordering: .relaxed) }
        let events = hostEvents.subscribe()
        return try await withThrowingTaskGroup(of: Int.self) { group in
            group.addTask { [self] in
                var failures = 0
                while true {
                    if let voter = await find(last) { return voter }
                    try Task.checkCancellation()
                    isTroubled.store(true, ordering: .relaxed)
                    failures += 1
                    try await pause(after: failures)
                }
            }
            group.addTask { [self] in
                for await (voter, event) in events
                where event == .connected && isTroubled.load(ordering: .relaxed) {
                    if let found = await first(of: [voter]) { return found }
                }
                throw CancellationError()
            }
            defer { group.cancelAll() }
            guard let voter = try await group.next() else { throw CancellationError() }
            return voter
        }
    }

    /// Uses a voter until it fails. Returns the voter that takes over at once, if any.
    private func stay(with voter: Int, isStarted: Bool) async throws -> Int? {
        let events = hostEvents.subscribe()
        return try await withThrowingTaskGroup(of: Int?.self) { group in
            group.addTask { [self] in
                do {
                    if !isStarted { try await start(voters[voter]) }
                    return try await use(voter)
                } catch { say("lost \(record.address) \(error)") }
                try await pause(after: 0)
                return nil
            }
            group.addTask { [self] in
                for await (host, event) in events where host == voter && event == .unreachable {
                    say("unreachable \(record.address)")
                    let others = voters.indices.filter { $0 != voter }.shuffled()
                    return await first(of: others + [voter], within: Self.urgent)
                }
                throw CancellationError()
            }
            defer { group.cancelAll() }
            return try await group.next() ?? nil
        }
    }

    private func pause(after failures: Int) async throws {
        try await Task.sleep(for: pace.search(after: failures) * .random(in: 0.5..<1.5))
    }

    private static func within(_ timeout: Duration? = .seconds(4)) -> CallOptions {
        var options = CallOptions.defaults
        options.timeout = timeout
        options.maxResponseMessageBytes = 16 << 20
        options.maxRequestMessageBytes = 16 << 20
        return options
    }

    @discardableResult private func read(
        _ key: String, _ voter: Client
    ) async throws -> Int64 {
        try await Etcdserverpb_KV.Client(wrapping: voter)
            .range(.with { $0.key = Data(key.utf8) }, options: Self.within(pace.slowVoter)).header
            .revision
    }

    /// Returns the previous voter if it is reachable, otherwise the first voter to respond.
    private func find(_ last: Int?, within limit: Duration? = nil) async -> Int? {
        let all = voters.indices.shuffled()
        return await first(of: all.filter { $0 == last } + all.filter { $0 != last }, within: limit)
    }

    private func first(of candidates: [Int], within limit: Duration? = nil) async -> Int? {
        let limit = limit ?? pace.slowVoter
        let delay = min(pace.nextVoter, limit / candidates.count)
        return await StaggeredSearch(delay: delay, limit: limit).first(of: candidates) { [self] in
            (try? await read(keys.epoch, voters[$0])) == nil ? nil : $0
        }
    }

    /// Follows gd2-store's `ClusterController`, which starts again after each lost connection.
    private func start(_ voter: Client) async throws {
        for key in [keys.schemaVersion, keys.peer(record.peer)] { try await read(key, voter) }
        try await reportBuild(.init(wrapping: voter))
        for _ in 0..<options.reads { try await read(keys.epoch, voter) }
    }

    /// Runs until the voter fails, and returns the result of the route check that follows.
    private func use(_ index: Int) async throws -> Int? {
        let voter = voters[index]
        let now = try await read(keys.epoch, voter)
        _ = revision.compareExchange(expected: 0, desired: now, ordering: .relaxed)
        let checks = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        return try await withThrowingTaskGroup(of: Int?.self) { group in
            group.addTask { [self] in
                try await checkIn(voter, whenLate: checks.continuation)
                return nil
            }
            group.addTask { [self] in
                try await follow(voter)
                return await find(index, within: Self.urgent)
            }
            group.addTask { [self] in
                while true {
                    try await Task.sleep(for: pace.quietCheck)
                    checks.continuation.yield()
                }
            }
            group.addTask { [self] in
                for await _ in checks.stream {
                    let found = await find(index)
                    if found != index { return found }
                }
                return nil
            }
            defer { group.cancelAll() }
            return try await group.next() ?? nil
        }
    }

    private func reportBuild(_ kv: Etcdserverpb_KV.Client<HTTP2ClientTransport.Posix>) async throws
    {
        let key = Data(keys.builds(of: record.peer).utf8)
        let build = BuildReport(version: options.build, lowest: 1, newest: NodeRecord.schema)
        let value = Data(try RecordCoding.encode(StoredBuilds(programs: ["gd2-store": build])))
        let known = try await kv.range(.with { $0.key = key }, options: Self.within(pace.slowVoter))
        guard known.kvs.first?.value != value else { return }
        _ = try await kv.put(.with { ($0.key, $0.value) = (key, value) }, options: Self.within())
    }

    private func checkIn(_ voter: Client, whenLate: AsyncStream<Void>.Continuation) async throws {
        let answered = Mutex(ContinuousClock.now)
        let pause = Duration.seconds(3)
        let leases = Etcdserverpb_Lease.Client(wrapping: voter)
        try await leases.leaseKeepAlive(options: Self.within(nil)) { writer in
            while answered.withLock({ .now - $0 }) < pause + self.pace.slowVoter {
                // Lease 0 stands for the voter's lease.
                let sent = ContinuousClock.now
                try await writer.write(.init())
                try await Tick.next(
                    every: pause, offset: self.pace.offset(of: self.record.peer, in: pause))
                let isLate = answered.withLock { $0 < sent && .now - $0 > pause }
                if isLate, self.fedAt.withLock({ .now - $0 }) >= Self.fedFor { whenLate.yield() }
            }
            throw RPCError(code: .deadlineExceeded, message: "no answer in time")
        } onResponse: { answers in
            for try await answer in answers.messages {
                guard answer.ttl > 0 else { return }
                answered.withLock { $0 = .now }
            }
        }
    }

    private func follow(_ voter: Client) async throws {
        let request = Etcdserverpb_WatchCreateRequest.with {
            $0.key = Data(keys.prefix.utf8)
            $0.rangeEnd = Data(StoreKeys.rangeEnd(keys.prefix))
            $0.startRevision = revision.load(ordering: .relaxed) + 1
            ($0.progressNotify, $0.fragment) = (true, true)
            $0.watchID = MergedUpdate.accepted
        }
        try await Etcdserverpb_Watch.Client(wrapping: voter).watch(
            request: StreamingClientRequest {
                try await $0.write(.with { $0.createRequest = request })
                try await Task.sleep(for: .seconds(86_400))
            }, serializer: ProtobufSerializer(), deserializer: arrivals, options: Self.within(nil)
        ) { [self] answers in
            for try await message in answers.messages {
                // A real node would list everything again.
                if message.compactRevision > 0 { revision.store(0, ordering: .relaxed) }
                guard !message.canceled else { return }
                fedAt.withLock { $0 = .now }
                guard !message.created else { continue }
                let reached = message.events.last?.kv.modRevision ?? message.header.revision
                revision.store(reached, ordering: .relaxed)
                arrivals.node(number, got: message, upTo: reached)
                guard number == 0 else { continue }
                try Data("\(reached)".utf8).write(
                    to: URL(filePath: options.directory + "/revision"))
            }
        }
    }

    private func probe() async throws {
        let request = Gd2_Node_V1_ProbeRequest.with {
            ($0.clusterID, $0.peerID, $0.epoch) = ("\(keys.cluster)", "\(record.peer)", 1)
        }
        while true {
            for voter in voters {
                _ = try? await Gd2_Node_V1_Node.Client(wrapping: voter)
                    .probe(request, options: Self.within(.seconds(1)))
            }
            let began = ContinuousClock.now
            repeat {
                try await Task.sleep(for: .seconds(pace.probeSeconds(isTroubled: true)))
            } while !isTroubled.load(ordering: .relaxed)
                && .now - began < .seconds(pace.probeSeconds(isTroubled: false))
        }
    }

    private func serve() async throws {
        let reply = Gd2_Node_V1_ProbeReply.with {
            ($0.clusterID, $0.peerID, $0.epoch) = ("\(keys.cluster)", "\(record.peer)", 1)
            ($0.version, $0.schema) = (options.build, UInt32(NodeRecord.schema))
        }
        var router = RPCRouter<HTTP2ServerTransport.Posix>()
        router.registerHandler(
            forMethod: Gd2_Node_V1_Node.Method.Probe.descriptor,
            deserializer: ProtobufDeserializer<Gd2_Node_V1_ProbeRequest>(),
            serializer: ProtobufSerializer<Gd2_Node_V1_ProbeReply>()
        ) { _, _ in
            var reply = reply
            reply.clockNs = Int64(Date().timeIntervalSince1970 * 1e9)
            return StreamingServerResponse(single: ServerResponse(message: reply))
        }
        router.registerHandler(
            forMethod: Gd2_Node_V1_Node.Method.Report.descriptor,
            deserializer: ProtobufDeserializer<Gd2_Node_V1_ReportRequest>(),
            serializer: ProtobufSerializer<Gd2_Store_V1_NodeReport>()
        ) { _, _ in StreamingServerResponse(single: ServerResponse(message: .init())) }
        try await GRPCServer(transport: record.server(options), router: router).serve()
    }
}

/// Passes the events of a node's connections, by voter index, to the latest subscriber.
private final class HostEvents: Sendable {
    typealias Stream = AsyncStream<(Int, HostMonitor.Event)>

    private let subscriber = Mutex<Stream.Continuation?>(nil)

    func subscribe() -> Stream {
        let (stream, continuation) = Stream.makeStream()
        subscriber.withLock { $0 = continuation }
        return stream
    }

    func send(_ event: HostMonitor.Event, of voter: Int) {
        let subscriber = subscriber.withLock { $0 }
        subscriber?.yield((voter, event))
    }
}
