import EventLoops
import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror
import VolumeData

/// Serves recent throughput and capacity. Each node keeps the samples of its own bricks, so nothing
/// is sent between nodes until a client requests it.
struct SampleRoutes: Sendable {
    let cluster: ClusterAccess
    let nodes: NodeBricks

    var listed: [RouteHandler] {
        [
            .read(API.samples) { call in
                let (state, request) = (try cluster.current(), try Self.request(call))
                var peers = Set(state.peers.values.filter { !$0.isWitness }.map(\.id))
                if let name = call.query["node"] {
                    peers = [try await cluster.local.names.peer(name, in: state).id]
                }
                return await collect(request, from: peers, state) { series, step in
                    UsageSample.sum(series.values.joined().compactMap { $0.samples[step] })
                }
            },
            .read(API.volumeSamples) { call in
                let state = try cluster.current()
                let volume = try cluster.volume(call.volume, in: state)
                var request = try Self.request(call)
                request.volume = volume.id
                let peers = Set(volume.topology.bricks.map(\.peer))
                return await collect(request, from: peers, state) {
                    Self.sample(of: volume, $0, step: $1)
                }
            },
        ]
    }

    private static func request(_ call: APICall) throws(GD2Error) -> SampleRequest {
        let range = call.query["range"] ?? "hour"
        let ranges: [String: (Int64, Int)] = ["hour": (60, 60), "day": (600, 144)]
        guard let (step, count) = ranges[range.lowercased()] else {
            throw GD2Error(.invalid, "invalid range \"\(range)\": expected hour or day")
        }
        let now = ServiceClock.system.unixMs() / 1_000
        return SampleRequest(
            start: (now / step + 1 - Int64(count)) * step, stepSeconds: step, count: count)
    }

    private func collect(
        _ request: SampleRequest, from peers: Set<PeerID>, _ state: ClusterState,
        combine: ([PeerID: [SampleSeries]], _ step: Int) -> UsageSample?
    ) async -> SamplesInfo {
        let answers = await nodes.query(
            SampleCalls.series, request, on: peers, within: Limits.healthWait)
        let series = answers.compactMapValues { try? $0.get() }
            .filter { $0.value.allSatisfy { $0.samples.count == request.count } }
        let samples = (0..<request.count).map { step in
            SamplesInfo.Sample(
                combine(series, step), at: request.start + Int64(step) * request.stepSeconds)
        }
        let missing = peers.filter { series[$0] == nil }.map { state.peers[$0]?.name ?? "\($0)" }
        return SamplesInfo(
            stepSeconds: request.stepSeconds, samples: samples, missingNodes: missing.sorted())
    }

    /// Returns the traffic and space as clients see them. Every replica receives each write, but
    /// only one serves each read. A set is unknown if none of its data bricks has a value.
    static func sample(of volume: Volume, _ series: [PeerID: [SampleSeries]], step: Int)
        -> UsageSample?
    {
        var parts: [Int: UsageSample] = [:]
        let bricks = volume.topology.bricks.map { brick in
            var found = SurveyedBrick(brick, node: "")
            guard !brick.isArbiter,
                let own = series[brick.peer]?.first(where: { $0.index == brick.index }),
                let part = own.samples[step]
            else { return found }
            parts[brick.index] = part
            found.vitals = BrickVitals(volume: volume.id, index: brick.index, onlineSeconds: 0)
            found.vitals?.fileSystem = own.fileSystem
            if let capacity = UInt64(whole: part.capacity), capacity > 0,
                let used = UInt64(whole: part.used)
            {
                found.vitals?.space = BrickUsage(
                    fileSystem: own.fileSystem, capacityBytes: capacity, usedBytes: used,
                    freeBytes: 0)
            }
            return found
        }
        let surveyed = SurveyedVolume(volume: volume, bricks: bricks)
        let factor = Double(volume.topology.layout.sizeFactor)
        var total = UsageSample.sum(
            surveyed.sets.map { set in
                let known = set.compactMap { parts[$0.brick.index] }
                let reads = known.compactMap(\.read)
                return UsageSample(
                    read: reads.isEmpty ? nil : reads.reduce(0, +),
                    written: known.compactMap(\.written).max().map { $0 * factor })
            })
        let size = VolumeCapacity(of: surveyed)?.size
        total?.used = size.map { Double($0.used) }
        total?.capacity = size.map { Double($0.capacity) }
        return total
    }
}

extension SamplesInfo.Sample {
    fileprivate init(_ sample: UsageSample?, at time: Int64) {
        self.init(time: time)
        (readRate, writeRate) = (UInt64(whole: sample?.read), UInt64(whole: sample?.written))
        // Without an online brick, nothing was measured.
        guard sample?.capacity != 0 else { return }
        (used, capacity) = (UInt64(whole: sample?.used), UInt64(whole: sample?.capacity))
    }
}

extension UInt64 {
    /// Nil if `value` is out of range, because it comes from another node.
    fileprivate init?(whole value: Double?) {
        guard let value else { return nil }
        self.init(exactly: value.rounded())
    }
}
