import CLIClient
import ClusterFormat
import EventLoops
import FeatureAPI
import Formats
import GD2Error
import RESTAPI
import Synchronization
import Testing

@testable import CLICommands

/// A cluster that keeps its nodes, devices and volumes, and accepts every other change.
final class FakeApplyHost: ApplyHost {
    private final class Time: Sendable {
        let now = Mutex(Duration.zero)
    }

    var live = LiveCluster()
    var sent: [APIRequest<Void>] = []
    /// What the dry runs of a route return or throw, by the route's name.
    var plans: [String: PendingChange] = [:]
    var refusals: [String: GD2Error] = [:]
    /// Thrown after the change with that number has taken effect.
    var failures: [Int: GD2Error] = [:]
    var agrees = false
    var former = FormerVolumes()
    /// Whether a dry run still reports a change after that change was sent.
    var ignoresChanges = false
    /// A node that joins just after the next read.
    var joining: String?

    init(nodes: [String] = ["h1"]) {
        for name in nodes { addPeer(name) }
    }

    var routes: [String] { sent.map(\.route.name) }

    func session(_ yaml: String) throws -> ApplyRun {
        let time = Time()
        let clock = ServiceClock(
            now: { time.now.withLock { $0 } }, unixMs: { 0 },
            sleep: { duration in time.now.withLock { $0 += duration } })
        return ApplyRun(try ClusterSource(Array(yaml.utf8), path: "f"), host: self, clock: clock)
    }

    func apply(_ yaml: String) async throws {
        let run = try session(yaml)
        _ = try await run.execute(run.plan())
    }

    func failure(of yaml: String) async -> GD2Error? {
        do { try await apply(yaml) } catch { return error as? GD2Error }
        return nil
    }

    func cluster(quotaOf volumes: Set<String>) async throws -> LiveCluster {
        let read = live
        if let name = joining.take() { addPeer(name) }
        return read
    }

    func formerVolumes() async throws -> FormerVolumes { former }

    func dryRun(_ request: APIRequest<Void>) async throws -> DryRunInfo {
        if let error = refusals[request.route.name] { throw error }
        if let body = request.body as? PeerAddReq, body.code == nil {
            throw GD2Error(.notAllowed, "no code")
        }
        let isKept = ["AddPeer", "VolumeCreate", "VolumeExpand"].contains(request.route.name)
        if !isKept, !ignoresChanges, sent.contains(where: { $0.path == request.path }) {
            return DryRunInfo(changes: [])
        }
        return DryRunInfo(changes: [plans[request.route.name] ?? PendingChange(.set, "x", "x")])
    }

    func send(_ request: APIRequest<Void>, for step: ApplyStep) async throws {
        sent.append(request)
        if let body = request.body as? PeerAddReq {
            #expect(body.code == "code")
            addPeer(step.place[1])
        } else if let body = request.body as? DeviceAddReq {
            #expect(body.wipe == nil)
            live.devices.append(
                DeviceInfo(
                    device: body.device, provisioner: "lvm", state: "enabled",
                    peerID: "id-" + step.place[1], peerName: step.place[1]))
        } else if let body = request.body as? VolCreateReq {
            var volume = VolumeInfo(
                id: body.name, name: body.name, type: .replicate, state: .created, subvols: [])
            volume.replicaCount = body.replica ?? 1
            volume.capacity = body.size
            volume.options = body.options ?? [:]
            live.volumes.append(volume)
        } else if let size = (request.body as? VolExpandReq)?.size {
            let old: UInt64 = live.volumes[0].capacity ?? 0
            live.volumes[0].capacity = old + size
        } else if step.stage == .start {
            live.volumes[0].state = .started
        }
        if let error = failures[sent.count] { throw error }
    }

    func pair(over destination: String, isDryRun: Bool) async throws -> String? {
        isDryRun ? nil : "code"
    }

    func secret(at path: String) throws -> SecretText { throw GD2Error(.invalid, "no such file") }

    func confirm(_ prompt: String) throws {
        guard agrees else { throw GD2Error(.invalid, "declined") }
    }

    func report(_ line: String) {}

    private func addPeer(_ name: String) {
        live.peers.append(
            PeerInfo(
                id: "id-" + name, name: name,
                peerAddresses: ["10.0.0.\(live.peers.count + 1):24008"],
                clientAddresses: [], online: true, metadata: [:]))
    }
}
