import Feature
import GlusterModel
import Networks
import StoreAPI
import Transaction

extension StoreKeys {
    /// Whether an operation may be worth an event; most are not.
    func means(_ operation: StoreAPI.Operation) -> Bool {
        switch operation {
        case .put(let key, _, _):
            key.hasPrefix(volumes) && (key.hasSuffix("/head") || key.hasSuffix("/options"))
                || key.hasPrefix(jobs) || key == clusterOptions || key == networks
        case .delete: false
        // A generation that was given up is deleted in the same way.
        case .deletePrefix(let prefix):
            prefix.hasPrefix(volumes)
                && VolumeID(String(prefix.dropFirst(volumes.count).dropLast()))
                    != nil
        }
    }
}

/// What happens by one write of the store, told from what it puts and what was there.
struct ChangeMeaning {
    let keys: StoreKeys
    let operations: [StoreAPI.Operation]
    /// What features' jobs mean when they are done, by their operations.
    let jobs: [String: FeatureEvent]
    /// What changes of features' tasks mean, by the features' names.
    var tasks: [String: Feature.TaskEvents] = [:]
    /// Of ``compared``, where there was something.
    var before: [String: [UInt8]] = [:]
    private let job: JobRecord?

    init(keys: StoreKeys, operations: [StoreAPI.Operation], jobs: [String: FeatureEvent]) {
        self.keys = keys
        self.operations = operations
        self.jobs = jobs
        job =
            operations.lazy.compactMap { operation in
                guard case .put(let key, let value, _) = operation, key.hasPrefix(keys.jobs) else {
                    return nil
                }
                return try? RecordCoding.decode(JobRecord.self, from: value)
            }.first
    }

    /// Keys whose old values count.
    var compared: [String] {
        operations.filter(keys.means).flatMap { operation -> [String] in
            switch operation {
            case .put(let key, _, _):
                // Options don't say whose they are.
                let id = key.hasSuffix("/options") ? volume(of: key) : nil
                return [key] + (id.map { [keys.volumeHead($0)] } ?? [])
            case .delete: return []
            case .deletePrefix(let prefix): return [prefix + "head"]
            }
        }
    }

    var by: String? { job?.by }

    var events: [StoredEvent] {
        operations.flatMap { operation -> [StoredEvent] in
            switch operation {
            case .put(let key, let value, _): put(key, value)
            case .deletePrefix(let prefix): deleted(prefix)
            case .delete: []
            }
        }
    }

    private func put(_ key: String, _ value: [UInt8]) -> [StoredEvent] {
        if key.hasPrefix(keys.jobs) { return ended(key) }
        if key == keys.networks { return networks(value) }
        if key == keys.clusterOptions { return options(key, value, [:]) }
        guard key.hasPrefix(keys.volumes) else { return [] }
        if key.hasSuffix("/head") { return head(key, value) }
        guard key.hasSuffix("/options"), let id = volume(of: key), !isCreation(id),
            let head = decode(VolumeHead.self, before[keys.volumeHead(id)])
        else { return [] }
        return options(key, value, Self.data(head))
    }

    private func volume(of key: String) -> VolumeID? {
        VolumeID(String(key.dropFirst(keys.volumes.count).prefix { $0 != "/" }))
    }

    private static func data(_ volume: VolumeHead) -> [String: String] {
        ["volume.name": "\(volume.name)", "volume.id": "\(volume.id)"]
    }

    private func decode<Value: Decodable>(_ type: Value.Type, _ value: [UInt8]?) -> Value? {
        value.flatMap { try? RecordCoding.decode(type, from: $0) }
    }

    // MARK: Volumes

    /// Its name is put together with its first head.
    private func isCreation(_ id: VolumeID) -> Bool {
        operations.contains { operation in
            guard case .put(let key, let value, _) = operation else { return false }
            return key.hasPrefix(keys.volumeNames) && value.elementsEqual(id.description.utf8)
        }
    }

    private func head(_ key: String, _ value: [UInt8]) -> [StoredEvent] {
        guard let new = decode(VolumeHead.self, value) else { return [] }
        if let snapshot = new.snapshot {
            return isCreation(new.id) ? [Self.event("activated", snapshot)] : []
        }
        let data = Self.data(new)
        if new.formerNames == nil, isCreation(new.id) { return [StoredEvent(.volumeCreated, data)] }
        guard let old = decode(VolumeHead.self, before[key]) else { return [] }
        var events: [StoredEvent] = []
        if new.name != old.name {
            events.append(
                StoredEvent(.volumeRenamed, data.merging(["volume.old-name": "\(old.name)"]) { $1 })
            )
        }
        if new.state != old.state, new.state == .started || new.state == .stopped {
            events.append(
                StoredEvent(new.state == .started ? .volumeStarted : .volumeStopped, data))
        }
        for (kind, meaning) in tasks where old.tasks?[kind] != new.tasks?[kind] {
            events += meaning(old.tasks?[kind], new.tasks?[kind]).map { StoredEvent($0, data) }
        }
        // A feature that changes the bricks tells so itself.
        if new.generation != old.generation, job.flatMap({ jobs[$0.operation] }) == nil {
            let name: EventName =
                new.bricksCount == old.bricksCount
                ? .brickReplaced
                : new.bricksCount > old.bricksCount ? .volumeExpanded : .volumeShrunk
            var data = data
            data["volume.bricks"] = "\(new.bricksCount)"
            events.append(StoredEvent(name, data))
        }
        return events
    }

    private func deleted(_ prefix: String) -> [StoredEvent] {
        guard let head = decode(VolumeHead.self, before[prefix + "head"]) else { return [] }
        if let snapshot = head.snapshot { return [Self.event("deactivated", snapshot)] }
        return [StoredEvent(.volumeDeleted, Self.data(head))]
    }

    private static func event(_ what: String, _ snapshot: ServedSnapshot) -> StoredEvent {
        StoredEvent(
            "snapshot.\(what)", gluster: "SNAPSHOT_\(what.uppercased())",
            ["snapshot.name": "\(snapshot.name)", "volume.id": "\(snapshot.origin)"])
    }

    // MARK: Options and networks

    private func options(
        _ key: String, _ value: [UInt8], _ volume: [String: String]
    ) -> [StoredEvent] {
        guard let new = decode(StoredOptions.self, value)?.options else { return [] }
        let old = decode(StoredOptions.self, before[key])?.options ?? [:]
        let set = new.filter { old[$0.key] != $0.value }
        let reset = old.keys.filter { new[$0] == nil }.sorted()
        var events: [StoredEvent] = []
        if !set.isEmpty {
            events.append(StoredEvent(.optionsSet, volume.merging(set) { own, _ in own }))
        }
        if !reset.isEmpty {
            let names = ["options": reset.joined(separator: ",")]
            events.append(StoredEvent(.optionsReset, volume.merging(names) { own, _ in own }))
        }
        return events
    }

    private func networks(_ value: [UInt8]) -> [StoredEvent] {
        let names = decode(StoredNetworks.self, value)?.networks.map(\.name).sorted() ?? []
        return [StoredEvent(.networksChanged, ["networks": names.joined(separator: ",")])]
    }

    // MARK: Jobs

    private func ended(_ key: String) -> [StoredEvent] {
        guard let job, decode(JobRecord.self, before[key])?.state.hasEnded != true else {
            return []
        }
        var data = [
            "job.id": "\(job.id)", "job.operation": job.operation, "job.object": job.object,
        ]
        switch job.state {
        case .running, .undoing: return []
        case .done:
            return jobs[job.operation].map { [StoredEvent($0, data)] }
                ?? []
        case .failed, .cancelled:
            data["error"] = job.error?.message
            return [StoredEvent(job.state == .failed ? .jobFailed : .jobCancelled, data)]
        }
    }
}

extension StoredEvent {
    fileprivate init(_ event: FeatureEvent, _ data: [String: String]) {
        self.init(event.name, gluster: event.gluster, event.data.merging(data) { $1 })
    }
}
