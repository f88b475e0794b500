import CLIClient
import ClusterFormat
import FeatureAPI
import Formats
import GD2Error
import Networks
import RESTAPI

/// Compares a cluster file with the cluster. It sends no requests, and never plans a deletion.
final class ApplyPlanner {
    let file: ClusterFile
    let live: LiveCluster
    let nodes: NodeNames
    let volumes: [String: VolumeInfo]
    var plan = ApplyPlan()
    /// The stored form of each option name and value, because many volumes share their options.
    var storedOptions: [[String]: (key: String, value: String)] = [:]

    private let source: ClusterSource
    private let readSecret: (String) throws -> SecretText
    private var problems: [String] = []
    private var place: [String] = []
    private var object = "cluster"
    private var mentioned: Set<String> = []

    init(
        _ source: ClusterSource, _ live: LiveCluster, _ nodes: NodeNames,
        readSecret: @escaping (String) throws -> SecretText
    ) {
        self.source = source
        self.live = live
        self.nodes = nodes
        self.readSecret = readSecret
        file = source.file
        volumes = Dictionary(live.volumes.map { ($0.name, $0) }) { first, _ in first }
    }

    /// Throws one error with all problems and their lines.
    func makePlan() throws -> ApplyPlan {
        plan.notes = live.notes
        planNodes()
        planVolumes()
        planBackups()
        planExports()
        planSettings()
        guard problems.isEmpty else { throw GD2Error(.invalid, Self.summary(of: problems)) }
        let steps = plan.steps
        plan.steps = ApplyStep.Stage.allCases.flatMap { stage in steps.filter { $0.stage == stage }
        }
        plan.unlisted = objects().filter { !mentioned.contains($0) } + unlistedWebhooks()
        return plan
    }

    static func summary(of problems: [String]) -> String {
        var lines = Array(problems.prefix(ApplyLimits.problemsShown))
        if lines.count < problems.count { lines.append("and \(problems.count - lines.count) more") }
        return lines.joined(separator: "\n")
    }

    /// Plans the object `name`, which is at `keys` below the current object.
    func visit(_ name: String?, at keys: [String], _ body: () throws -> Void) {
        let outer = (place, object)
        defer { (place, object) = outer }
        place += keys
        object = name ?? object
        mentioned.insert(object)
        do { try body() } catch { reject("\(error)") }
    }

    func reject(_ text: String, at key: String? = nil) {
        var keys = place
        if let key { keys.append(key) }
        problems.append(source.problem(text, at: keys))
    }

    func add<Answer>(
        _ stage: ApplyStep.Stage, _ action: PendingChange.Action, _ text: String,
        _ request: APIRequest<Answer>, needs: [ApplyStep.Effect] = [],
        provides: [ApplyStep.Effect] = [], base: VolumeInfo? = nil, risks: [PendingChange] = []
    ) {
        let step = ApplyStep(
            stage: stage, place: place, change: PendingChange(action, object, text),
            request: request.ignoringAnswer, needs: needs, provides: provides, base: base,
            risks: risks)
        plan.steps.append(step)
    }

    /// An effect of the current object's change that the user must confirm.
    func risk(_ text: String) -> PendingChange { PendingChange(.set, object, text) }

    /// Rejects a difference in a key that apply cannot change.
    func requireSame<Value: Equatable>(
        _ key: String, _ wanted: Value?, _ actual: Value, otherwise advice: String
    ) {
        guard let wanted, wanted != actual else { return }
        reject("cannot change \(actual) to \(wanted); correct the file, or \(advice)", at: key)
    }

    /// Returns the contents of the file that `key` names, or nil after recording any problem.
    func secret(_ key: String, _ path: String?, isRequired: Bool = false) -> SecretText? {
        guard let path else {
            if isRequired { reject("\(key) is required for this change") }
            return nil
        }
        do { return try readSecret(source.resolve(path)) } catch {
            reject("\(error)", at: key)
            return nil
        }
    }

    /// Returns the subnets in the form that gd2-rest reports, sorted.
    static func subnets(_ texts: [String]) -> [String] {
        let all: [String] = texts.map { (try? Subnet($0))?.description ?? $0 }
        return Set(all).sorted()
    }

    static func lowercased(_ names: [String]) -> [String] {
        Set(names.map { $0.lowercased() }).sorted()
    }

    private func objects() -> [String] {
        var all: [String] = live.peers.map { "peer/\($0.name)" }
        all += live.devices.map { "device/\($0.peerName):\($0.device)" }
        all += live.networks.map { "network/\($0.name)" }
        let described = live.describedVolumes
        all += described.map { "volume/\($0.name)" }
        for volume in described where volume.hasQuota {
            let limits: [String]? = live.describedLimits(of: volume)?.map {
                "quota/\(volume.name):\($0.path)"
            }
            all += limits ?? (volume.hasClaimQuota ? [] : ["quota/\(volume.name)"])
        }
        all += live.snapshots.map { "snapshot-schedule/\($0.name)" }
        all += live.targets.map { "backup-target/\($0.name)" }
        for status in live.backups where status.schedule != nil {
            all.append(Self.backupObject(status.volume, status.target))
        }
        all += live.gateways.map { "gateway/\($0.name)" }
        all += live.smbUsers.map { "smb-user/\($0.name)" }
        all += live.exports.map { "export/\($0.name)" }
        all += live.users.map { "user/\($0.name)" }
        if live.email != nil { all.append("email") }
        if live.repair != nil { all.append("repair") }
        return all
    }

    private func unlistedWebhooks() -> [String] {
        let listed = Set(file.notifications.webhooks.map { WebhookURL($0.url) })
        let all: [WebhookURL] = live.webhooks.map { WebhookURL($0) }
        return all.filter { !listed.contains($0) }.map { "webhook/\($0.origin)" }
    }
}

/// The keys of an existing object that the file changes.
struct ChangedKeys: CustomStringConvertible {
    private var texts: [String] = []

    init() {}

    var isEmpty: Bool { texts.isEmpty }
    var description: String { texts.joined(separator: "; ") }

    /// An absent key changes nothing.
    mutating func compare<Value: Equatable>(_ key: String, _ wanted: Value?, _ actual: Value?) {
        guard let wanted, wanted != actual else { return }
        let old: String = actual.map { "\($0)" } ?? "unset"
        texts.append("\(key) \(old) -> \(wanted)")
    }

    mutating func compareLists(_ key: String, _ wanted: [String]?, _ actual: [String]?) {
        func text(_ list: [String]?) -> String? { list.map { "[\($0.joined(separator: ", "))]" } }
        compare(key, text(wanted), text(actual))
    }
}
