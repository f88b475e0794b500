import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// A validated change to gateways, exports or users. A dry run shows it, and a real run applies it.
struct ExportChange {
    let core: any VolumeCore
    let volumes: ExportedVolumes
    /// Both versions of the records have the volumes' current names.
    let old: ExportRecords
    var new: ExportRecords
    var plan = DryRunInfo(changes: [])
    var events: [FeatureEvent] = []
    var createdName: ExportName?
    /// The keys of the gateways whose files change.
    var gateways: Set<String> = []
    /// Work that runs before the records are stored. It is harmless if the change then fails.
    var preparations: [(RouteCall) async throws -> Void] = []
    var goal = GatewayGoal()
    var clock = ServiceClock.system

    init(_ core: any VolumeCore) async throws(GD2Error) {
        self.core = core
        let stored = try await ExportRecords(core)
        volumes = try await ExportedVolumes(of: stored, core)
        old = volumes.withCurrentNames(stored)
        new = old
    }

    static func plan(_ core: any VolumeCore, _ make: (inout ExportChange) async throws -> Void)
        async throws -> DryRunInfo
    {
        var change = try await ExportChange(core)
        try await make(&change)
        return change.plan
    }

    /// Returns when the gateways have applied the change.
    @discardableResult
    static func apply(
        _ call: RouteCall, _ core: any VolumeCore, clock: ServiceClock = .system,
        _ make: (inout ExportChange) async throws -> Void
    ) async throws -> ExportChange {
        var stored: ExportChange?
        try await core.exclusively(Feature.exports.name) {
            var change = try await ExportChange(core)
            change.clock = clock
            try await make(&change)
            try await change.store(for: call)
            stored = change
        }
        guard let stored else { throw GD2Error(.internal, "the change did not run") }
        try await stored.publish()
        return stored
    }

    mutating func describe(_ action: PendingChange.Action, _ object: String, _ text: String) {
        plan.changes.append(PendingChange(action, object, text))
    }

    private mutating func store(for call: RouteCall) async throws {
        for prepare in preparations { try await prepare(call) }
        guard new != old || !gateways.isEmpty else { return }
        new.counters.revision = max(old.counters.revision + 1, clock.unixMs())
        for name in gateways { new.gateways[name]?.revision = new.counters.revision }
        let changes = try volumes.withStoredNames(new).changes(from: volumes.withStoredNames(old))
        try await core.setSettings(changes, Feature.exports.name)
    }

    private func publish() async throws(GD2Error) {
        // The change is stored, so it must reach the nodes even if its event is lost.
        if !events.isEmpty { try? await core.emit(events, of: nil) }
        let changed = gateways.sorted().compactMap { new.gateways[$0] }
        let peers = Set((changed + gateways.compactMap { old.gateways[$0] }).flatMap(\.peers))
        // A node that misses this call polls the store, and cannot take over until it has.
        let results = await core.perform(GatewayCalls.apply, true, on: peers)
        _ = await core.perform(TaskCalls.run, TaskFilter(name: "firewall"), on: peers)
        if changed.isEmpty {
            let known = try await core.allPeers()
            return try core.requireAll(
                results.filter { known.contains($0.key) },
                or: "the gateway was deleted, but the following nodes may still hold "
                    + "the gateway's IP address until they reconnect to the cluster")
        }
        let start = clock.now()
        while true {
            let elapsed = clock.now() - start
            let pending = await GatewayState.all(changed, core).first {
                !goal.isMet(by: $0, waitsForStandbys: elapsed < ExportLimits.standbyWait)
            }
            guard let pending else { return }
            guard elapsed < ExportLimits.applyWait,
                (try? await clock.sleep(ExportLimits.poll)) != nil
            else {
                throw GD2Error(
                    .timedOut,
                    "the change was saved, but gateway \(pending.gateway.name) "
                        + "has not applied it yet (\(pending.summary(core)))")
            }
        }
    }
}

/// The state in which a change is complete.
struct GatewayGoal {
    /// If false, a gateway that is known to be down counts as changed.
    var needsAddress = false
    /// An export that must work.
    var export: ExportName?
    /// The node that must be active.
    var node: PeerID?

    func isMet(by state: GatewayState, waitsForStandbys: Bool) -> Bool {
        let (reports, revision) = (state.reports.values, state.gateway.revision)
        guard let peer = state.active, let active = state.reports[peer] else {
            return !needsAddress && !waitsForStandbys && !reports.contains { $0.state == .unknown }
        }
        guard active.revision >= revision, node ?? peer == peer,
            export.flatMap({ active.failedExports["\($0)"] }) == nil
        else { return false }
        return !waitsForStandbys
            || reports.allSatisfy { report in
                switch report.state {
                case .active, .unknown, .maintenance: true
                case .standby: report.revision >= revision
                case .unready, .outdated, .stopped: false
                }
            }
    }
}

extension ExportRecords {
    init(_ core: any VolumeCore) async throws(GD2Error) {
        try self.init(await core.settings(Feature.exports.name))
    }

    /// Returns nil, without reading the store, in a cluster that cannot have gateways.
    static func ifAny(_ core: any VolumeCore) async throws(GD2Error) -> ExportRecords? {
        try await core.sharedStorage() == nil ? nil : ExportRecords(core)
    }

    func gateway(_ name: String) throws(GD2Error) -> ExportGateway {
        try Self.find(name, in: gateways, "gateway", command: "gateway")
    }

    func export(_ name: String) throws(GD2Error) -> Export {
        try Self.find(name, in: exports, "export", command: "export")
    }

    func user(_ name: String) throws(GD2Error) -> SMBUser {
        try Self.find(name, in: users, "SMB user", command: "smb-user")
    }

    private static func find<Value>(
        _ name: String, in table: [String: Value], _ kind: String, command: String
    ) throws(GD2Error) -> Value {
        guard let value = table[name.lowercased()] else {
            throw GD2Error(
                .notFound,
                "\(kind) \(String(name.prefix(80)).debugDescription) does not exist; see "
                    + "glustercli \(command) list")
        }
        return value
    }
}

extension VolumeCore {
    func sharedStorage() async throws(GD2Error) -> Volume? {
        do {
            let volume = try await volume(SharedStorage.volumeName)
            return volume.isSharedStorage ? volume : nil
        } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }
}
