import Dispatch
import GlusterModel
import StoreAPI
import Synchronization

/// Decodes the records of volumes in one view.
struct VolumeDecoder: Sendable {
    /// Generations are immutable, so a complete one only needs to be decoded once.
    typealias Generation = (number: Int, topology: Topology)

    struct Decoded: Sendable {
        var id: VolumeID
        /// Nil if the volume was deleted or is unreadable.
        var volume: Volume?
        /// Modification revisions; nil if the record does not exist.
        var headRevision: Int64?
        var optionsRevision: Int64?
        var unreadable: [String] = []
    }

    private let values: MirroredValues
    private let keys: StoreKeys
    /// Decoded records, cached by their bytes because many volumes have identical ones.
    private var layouts: [[UInt8]: StoredLayout] = [:]
    private var options: [[UInt8]: StoredOptions] = [:]

    static func decode(
        _ volumes: [(id: VolumeID, known: Generation?)], _ values: MirroredValues, _ keys: StoreKeys
    ) -> [Decoded] {
        volumes.onAllCores { part in
            var decoder = VolumeDecoder(values: values, keys: keys)
            return part.map { decoder.decode($0.id, known: $0.known) }
        }
    }

    private init(values: MirroredValues, keys: StoreKeys) {
        self.values = values
        self.keys = keys
    }

    private mutating func decode(_ id: VolumeID, known: Generation?) -> Decoded {
        let stored = (head: values[keys.volumeHead(id)], options: values[keys.volumeOptions(id)])
        var result = Decoded(
            id: id, headRevision: stored.head?.modRevision,
            optionsRevision: stored.options?.modRevision)
        let head = stored.head.flatMap { try? RecordCoding.decode(VolumeHead.self, from: $0.value) }
        let set = stored.options.flatMap { Self.read($0.value, &options) }
        if head == nil, let key = stored.head?.key { result.unreadable.append(key) }
        if set == nil, let key = stored.options?.key { result.unreadable.append(key) }
        // Without its options, a volume would admit clients that the options deny.
        guard result.unreadable.isEmpty, let head else { return result }
        guard let topology = known?.number == head.generation ? known?.topology : topology(of: head)
        else {
            result.unreadable.append(keys.volumeHead(id))
            return result
        }
        result.volume = Volume(head: head, topology: topology, options: set?.options ?? [:])
        result.volume?.spellings = set?.spellings ?? [:]
        return result
    }

    private mutating func topology(of head: VolumeHead) -> Topology? {
        guard let layout = values[keys.generationLayout(head.id, head.generation)],
            let stored = Self.read(layout.value, &layouts)
        else { return nil }
        var bricks: [Brick] = []
        var chunk = 0
        while let value = values[keys.generationBricks(head.id, head.generation, chunk: chunk)] {
            guard let part = try? RecordCoding.decode(StoredBricks.self, from: value.value) else {
                return nil
            }
            bricks += part.bricks
            chunk += 1
        }
        let topology = Topology(
            layout: stored.layout, bricks: bricks, thinArbiter: stored.thinArbiter)
        guard bricks.count == head.bricksCount,
            (try? TopologyDigest.hex(of: topology)) == head.digest
        else { return nil }
        return topology
    }

    private static func read<Record: Decodable>(
        _ bytes: [UInt8], _ known: inout [[UInt8]: Record]
    ) -> Record? {
        if let record = known[bytes] { return record }
        let record = try? RecordCoding.decode(Record.self, from: bytes)
        known[bytes] = record
        return record
    }
}

extension Array where Element: Sendable {
    /// Runs `decode` on slices in parallel and returns the results unordered. Startup waits for
    /// thousands of records to be decoded.
    func onAllCores<Result: Sendable>(_ decode: @Sendable (ArraySlice<Element>) -> [Result])
        -> [Result]
    {
        let size = Limits.recordsDecodedInOneGo
        guard count > size else { return decode(self[...]) }
        let all = Mutex<[Result]>([])
        DispatchQueue.concurrentPerform(iterations: count / size + 1) { number in
            let part = decode(dropFirst(number * size).prefix(size))
            all.withLock { $0 += part }
        }
        return all.withLock { $0 }
    }
}
