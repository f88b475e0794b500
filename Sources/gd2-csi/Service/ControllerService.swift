import Claims
import GRPCCore
import Logging

struct ControllerService: CSIController.SimpleServiceProtocol {
    let provisioner: Provisioner
    let log: Logger

    func controllerGetCapabilities(request: CSIEmpty, context: ServerContext)
        -> CSIControllerCapabilities
    {
        var capabilities = CSIControllerCapabilities()
        for kind in CSIControllerCapabilities.Kind.allCases where kind != .unknown {
            var item = CSIControllerCapabilities.Item()
            item.call.kind = kind
            capabilities.items.append(item)
        }
        return capabilities
    }

    // MARK: Volumes

    func createVolume(request: CSICreateVolumeRequest, context: ServerContext) async throws
        -> CSIVolumeResponse
    {
        try await serving(context, log) {
            let name = try required(request.name, "the name")
            try Self.check(request.capabilities)
            guard request.mutableParameters.isEmpty else {
                throw ClaimError(.invalid, "volume attribute classes are not supported")
            }
            let wanted = try ClaimRequest(
                name: name, size: SizeRange(request.capacityRange),
                parameters: ClaimParameters(storageClass: request.parameters),
                origin: ClaimOrigin(request.contentSource))
            if case .claim(let source) = wanted.origin { try await requireProvisioned(source) }
            try await provisioner.requireNoClaim(named: name, outside: wanted.parameters.pool)
            let claim = try await provisioner.create(wanted)
            log.info("claim created", metadata: ["handle": "\(claim.handle)"])
            return CSIVolumeResponse(claim)
        }
    }

    func deleteVolume(request: CSIVolumeRequest, context: ServerContext) async throws -> CSIEmpty {
        try await serving(context, log) {
            guard let handle = ClaimHandle(try required(request.volumeID, "the volume ID")) else {
                return CSIEmpty()
            }
            if case .existing = handle { return CSIEmpty() }
            try await provisioner.delete(handle)
            log.info("claim deleted", metadata: ["handle": "\(handle)"])
            return CSIEmpty()
        }
    }

    func controllerGetVolume(request: CSIVolumeRequest, context: ServerContext) async throws
        -> CSIVolumeResponse
    {
        try await serving(context, log) {
            let claim = try await provisioner.ready(ClaimHandle(volumeID: request.volumeID))
            return CSIVolumeResponse(claim, try await provisioner.health(of: claim.volumeName))
        }
    }

    func listVolumes(request: CSIListRequest, context: ServerContext) async throws -> CSIVolumeList
    {
        try await serving(context, log) {
            let claims = try await provisioner.claims().filter { $0.phase == .ready }
            let page = try request.page(of: claims) { "\($0.handle)" }
            let health = try await provisioner.health(of: nil)
            var list = CSIVolumeList()
            list.entries = page.items.map { CSIVolumeResponse($0, health) }
            list.nextToken = page.nextToken
            return list
        }
    }

    func validateVolumeCapabilities(request: CSIValidationRequest, context: ServerContext)
        async throws -> CSIValidationResponse
    {
        try await serving(context, log) {
            _ = try required(request.volumeID, "the volume ID")
            guard !request.capabilities.isEmpty else { throw Self.noCapabilities }
            _ = try await provisioner.ready(ClaimHandle(volumeID: request.volumeID))
            var response = CSIValidationResponse()
            do {
                try Self.check(request.capabilities)
                response.confirmed.capabilities = request.capabilities
                response.confirmed.volumeContext = request.volumeContext
            } catch {
                response.message = "\(error)"
            }
            return response
        }
    }

    func controllerExpandVolume(request: CSIExpansionRequest, context: ServerContext) async throws
        -> CSIExpansionResponse
    {
        try await serving(context, log) {
            _ = try required(request.volumeID, "the volume ID")
            guard request.hasCapacityRange else {
                throw ClaimError(.invalid, "the requested size (capacity_range) is missing")
            }
            let handle = try ClaimHandle(volumeID: request.volumeID)
            let size = try SizeRange(request.capacityRange)
            try await requireProvisioned(handle)
            let bytes = try await provisioner.expand(handle, to: size)
            var response = CSIExpansionResponse()
            response.capacityBytes = Int64(clamping: bytes)
            return response
        }
    }

    func getCapacity(request: CSICapacityRequest, context: ServerContext) async throws
        -> CSICapacityResponse
    {
        try await serving(context, log) {
            var response = CSICapacityResponse()
            // There is no space for block devices.
            guard request.capabilities.allSatisfy(\.hasMount) else { return response }
            let parameters = try ClaimParameters(storageClass: request.parameters)
            response.availableBytes = Int64(
                clamping: try await provisioner.capacity(for: parameters))
            return response
        }
    }

    // MARK: Snapshots

    func createSnapshot(request: CSICreateSnapshotRequest, context: ServerContext) async throws
        -> CSISnapshotResponse
    {
        try await serving(context, log) {
            let name = try required(request.name, "the name")
            if let key = request.parameters.keys.first(where: {
                !$0.hasPrefix("csi.storage.k8s.io/")
            }) {
                throw ClaimError(
                    .invalid, "unknown parameter \"\(key)\": remove it from the VolumeSnapshotClass"
                )
            }
            let source = try ClaimHandle(volumeID: request.sourceVolumeID)
            try await provisioner.requireNoSnapshot(named: name, awayFrom: source)
            return CSISnapshotResponse(try await provisioner.createSnapshot(name, of: source))
        }
    }

    func deleteSnapshot(request: CSISnapshotRequest, context: ServerContext) async throws
        -> CSIEmpty
    {
        try await serving(context, log) {
            if let handle = SnapshotHandle(try required(request.snapshotID, "the snapshot ID")) {
                try await provisioner.deleteSnapshot(handle)
            }
            return CSIEmpty()
        }
    }

    func getSnapshot(request: CSISnapshotRequest, context: ServerContext) async throws
        -> CSISnapshotResponse
    {
        try await serving(context, log) {
            let id = try required(request.snapshotID, "the snapshot ID")
            guard let snapshot = try await snapshot(id) else {
                throw ClaimError(.notFound, "snapshot \(id) does not exist")
            }
            return CSISnapshotResponse(snapshot)
        }
    }

    func listSnapshots(request: CSIListRequest, context: ServerContext) async throws
        -> CSISnapshotList
    {
        try await serving(context, log) {
            let source = request.sourceVolumeID
            var snapshots: [ClaimSnapshot] = []
            if !request.snapshotID.isEmpty {
                snapshots = try await snapshot(request.snapshotID).map { [$0] } ?? []
            } else if source.isEmpty || ClaimHandle(source) != nil {
                snapshots = try await provisioner.snapshots(of: ClaimHandle(source))
            }
            snapshots.removeAll { !source.isEmpty && "\($0.source)" != source }
            let page = try request.page(of: snapshots) { "\($0.handle)" }
            var list = CSISnapshotList()
            list.entries = page.items.map(CSISnapshotResponse.init)
            list.nextToken = page.nextToken
            return list
        }
    }

    /// The specification has one code for a missing volume, and another for an unsupported one.
    private func requireProvisioned(_ handle: ClaimHandle) async throws {
        guard case .existing = handle else { return }
        _ = try await provisioner.ready(handle)
        throw ClaimError(
            .invalid,
            "volume \(handle) was not created by gd2's CSI driver; manage it with glustercli")
    }

    private func snapshot(_ id: String) async throws -> ClaimSnapshot? {
        guard let handle = SnapshotHandle(id) else { return nil }
        return try await provisioner.snapshot(handle)
    }

    private static let noCapabilities = ClaimError(.invalid, "the volume capabilities are missing")

    private static func check(_ capabilities: [CSIVolumeCapability]) throws(ClaimError) {
        guard !capabilities.isEmpty else { throw noCapabilities }
        for capability in capabilities { _ = try MountOptions(capability) }
    }
}
