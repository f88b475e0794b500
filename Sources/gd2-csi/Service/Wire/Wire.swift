import Claims
import RESTAPI

/// The key in a volume's context for its volfile servers, which are separated by commas.
let serversKey = "servers"

/// Returns a field that the specification requires.
func required(_ value: String, _ field: String) throws(ClaimError) -> String {
    guard !value.isEmpty else { throw ClaimError(.invalid, "\(field) is missing") }
    return value
}

extension ClaimHandle {
    /// A handle of an unknown form names no volume.
    init(volumeID: String) throws(ClaimError) {
        guard let handle = ClaimHandle(try required(volumeID, "the volume ID")) else {
            throw ClaimError(
                .notFound,
                "invalid volume ID \"\(volumeID.prefix(200))\": expected VOLUME or VOLUME/PATH")
        }
        self = handle
    }
}

extension ClaimParameters {
    /// Ignores the parameters that Kubernetes reserves for its sidecars.
    init(storageClass parameters: [String: String]) throws(ClaimError) {
        try self.init(parameters.filter { !$0.key.hasPrefix("csi.storage.k8s.io/") })
    }
}

extension SizeRange {
    init(_ range: CSICapacityRange) throws(ClaimError) {
        let (least, most) = (range.requiredBytes, range.limitBytes)
        guard least >= 0, most >= 0, most == 0 || least <= most else {
            throw ClaimError(
                .invalid, "invalid capacity range (required_bytes \(least), limit_bytes \(most))")
        }
        self.init(least: UInt64(least), most: most == 0 ? nil : UInt64(most))
    }
}

extension MountOptions {
    /// Throws if the capability is not supported.
    init(_ capability: CSIVolumeCapability) throws(ClaimError) {
        guard capability.hasMount else {
            throw ClaimError(.invalid, "only file system volumes are supported, not block devices")
        }
        let type = capability.mount.fsType
        guard ["", "glusterfs", "fuse.glusterfs"].contains(type.lowercased()) else {
            throw ClaimError(.invalid, "invalid file system type \"\(type)\": expected glusterfs")
        }
        try self.init(capability.mount.mountFlags)
        switch capability.access.mode {
        case .singleNodeReaderOnly, .multiNodeReaderOnly: flags.insert("ro")
        case .singleNodeWriter, .multiNodeSingleWriter, .multiNodeMultiWriter: break
        case .unknown, .UNRECOGNIZED:
            throw ClaimError(.invalid, "the access mode is missing or not supported")
        }
    }
}

extension ClaimOrigin {
    init?(_ source: CSIContentSource) throws(ClaimError) {
        switch source.origin {
        case nil: return nil
        case .volume(let volume): self = .claim(try ClaimHandle(volumeID: volume.volumeID))
        case .snapshot(let snapshot):
            guard let handle = SnapshotHandle(snapshot.snapshotID) else {
                throw ClaimError(.notFound, "snapshot \(snapshot.snapshotID) does not exist")
            }
            self = .snapshot(handle)
        }
    }
}

extension CSIVolumeResponse {
    init(_ claim: Claim) {
        self.init()
        volume.volumeID = "\(claim.handle)"
        volume.capacityBytes = Int64(clamping: claim.bytes)
        volume.volumeContext = [serversKey: claim.servers.joined(separator: ",")]
        switch claim.origin {
        case nil: break
        case .claim(let handle): volume.contentSource.volume.volumeID = "\(handle)"
        case .snapshot(let handle): volume.contentSource.snapshot.snapshotID = "\(handle)"
        }
    }

    /// `health` has the health of volumes, by name.
    init(_ claim: Claim, _ health: [String: VolumeHealthInfo]) {
        self.init(claim)
        let name = claim.volumeName ?? claim.handle.volume
        let known = health[name]
        let condition = known?.condition ?? known?.state ?? "unknown"
        status.condition.abnormal = condition != "healthy"
        status.condition.message = "the condition of volume \(name) is \(condition)"
    }
}

extension CSISnapshotResponse {
    init(_ known: ClaimSnapshot) {
        self.init()
        snapshot.snapshotID = "\(known.handle)"
        snapshot.sourceVolumeID = "\(known.source)"
        snapshot.sizeBytes = Int64(clamping: known.bytes)
        snapshot.creationTime.seconds = known.createdSeconds
        snapshot.readyToUse = true
    }
}

extension CSIVolumeStats.Usage {
    init(_ amounts: MountUsage.Amounts, _ unit: Unit) {
        self.init()
        (total, used, available) = (amounts.total, amounts.used, amounts.available)
        self.unit = unit
    }
}

extension CSIListRequest {
    private static let tokenPrefix = "after "

    /// Returns one page of `items`, which are sorted by `id`. A token names the last item of the
    /// previous page, so that deleting an item does not skip another.
    func page<Item>(of items: [Item], id: (Item) -> String) throws(ClaimError) -> (
        items: [Item], nextToken: String
    ) {
        guard maxEntries >= 0 else { throw ClaimError(.invalid, "max_entries is negative") }
        guard startingToken.isEmpty || startingToken.hasPrefix(Self.tokenPrefix) else {
            throw ClaimError(
                .busy, "invalid starting_token; restart the listing from the first page")
        }
        let last = String(startingToken.dropFirst(Self.tokenPrefix.count))
        let rest = items.filter { id($0) > last }
        let page = maxEntries == 0 ? rest : Array(rest.prefix(Int(maxEntries)))
        guard page.count < rest.count, let end = page.last else { return (page, "") }
        return (page, Self.tokenPrefix + id(end))
    }
}
