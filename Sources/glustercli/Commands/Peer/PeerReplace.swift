import ArgumentParser
import CLIClient
import FeatureAPI
import Formats
import GD2Error
import RESTAPI

struct PeerReplace: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replace",
        abstract: "Replace a node with a new or reinstalled machine, or with another node.",
        discussion: """
            Example:
              glustercli peer replace h3 h4                 # h4 is already in the cluster
              glustercli peer replace h3 h3 --code CODE     # a new or reinstalled machine
            Bricks that a reinstalled machine still has are kept. The others heal from the rest of \
            their replica or disperse sets. If the command fails, run it again to resume.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var discard: DiscardOption
    @OptionGroup var flags: BrickFlags
    @Option(help: "The code that glustercli peer pair printed on the new node.")
    var code: String?
    @Argument(help: "The name, address or ID of the node to replace.", completion: .peers)
    var old: String
    @Argument(help: "The replacement node.", completion: .peers) var new: String

    func run() async throws {
        try await running {
            let client = try common.client
            if try await !replaceInJob(client) { try await replaceStepwise(client) }
        }
    }

    /// Returns false, before any change, if the cluster cannot run the job.
    private func replaceInJob(_ client: APIClient) async throws -> Bool {
        var body = PeerReplaceReq(replacement: new)
        (body.code, body.flags, body.discardData) = (code, flags.names, discard.field)
        let request = try API.peerReplace(old, body: body)
        let watch = JobWatch(client: client, limit: .seconds(common.timeout))
        let started: PeerReplaceInfo
        if !change.dryRun, try await common.hasSucceeded() {
            let first = try await common.changeCluster(request).value
            let hasFailed = try await client.get(API.jobShow(first.job)).error != nil
            if hasFailed { started = try await client.send(request).value } else { started = first }
        } else {
            guard let plan = try await jobPlan(request, client) else { return false }
            if change.dryRun {
                try common.show(plan: plan)
                return true
            }
            for line in plan.consequences { writeError(line) }
            let discards = plan.changes.contains { $0.isLoss }
            try common.confirm(
                "Replace node \(old) with \(new)?"
                    + (discards ? " The files listed above will be discarded." : ""))
            started = try await common.changeCluster(request).value
        }
        _ = try await watch.follow(started.job)
        try report(await client.get(API.getPeer(started.peer)))
        return true
    }

    private func jobPlan(_ request: APIRequest<PeerReplaceInfo>, _ client: APIClient) async throws
        -> DryRunInfo?
    {
        do {
            let plan = try await client.dryRun(request)
            // A node that removes itself cannot follow the job to its end.
            guard plan.changes.last?.action == .delete, old != new else { return plan }
            return try await client.get(API.getPeer(old)).isSelf == true ? nil : plan
        } catch let error as GD2Error
            where error.code == .notFound || error.fields[PeerReplaceReq.needsUpgradeField] != nil
        { return nil }
    }

    /// Uses only the requests that every release has.
    private func replaceStepwise(_ client: APIClient) async throws {
        let lastStep = "remove \(old) for \(self.new)"
        if !change.dryRun, try await common.hasSucceeded(step: lastStep) {
            return try report(await client.get(API.getPeer(self.new)))
        }
        let nodes = try await NodeReplacement(old, new, code: code) { name in
            do {
                return try await client.get(API.getPeer(name))
            } catch let error as GD2Error where error.code == .notFound { return nil }
        }
        let volumes = try await client.volumes()
        let bricks = NodeReplacement.bricks(of: nodes.old.id, in: volumes)
        let sized = Set(volumes.filter { $0.capacity != nil }.map(\.name))
        if let brick = bricks.first(where: { sized.contains($0.volumeName) }) {
            throw GD2Error(
                .conflict,
                "cannot replace node \(old): volume \(brick.volumeName) has bricks "
                    + "on the node's gd2-managed devices; "
                    + "finish upgrading the cluster and run this command on another node, or "
                    + "move the bricks first with glustercli device evacuate \(old)")
        }
        // Check every brick before the first change.
        let losses = try await check(bricks, nodes.old, nodes.new, client)
        let effects = try await dependents(of: nodes.old, client)
        let expected = DryRunInfo(changes: losses).appending(effects)
        guard !change.dryRun else { return try plan(nodes, bricks, expected) }
        for line in expected.consequences { writeError(line) }
        try common.confirm(
            prompt(nodes.old, bricks.count)
                + (losses.isEmpty ? "" : " The files listed above will be discarded."))
        var done: [String] = []
        do {
            let new = try await successor(of: nodes, &done)
            if nodes.new == nil { _ = try await check(bricks, nodes.old, new, client) }
            for brick in bricks {
                try await replace(brick, nodes.old, new)
                done.append("replaced brick \(brick.path) of volume \(brick.volumeName)")
                try common.printOutcome(
                    "\(brick.volumeName): brick \(new.name):\(brick.path) is healing")
            }
            let removal = try PeerOperations.remove(nodes.old.id, force: !nodes.old.online)
            try await common.changeCluster(removal.request, step: lastStep)
            try report(new)
        } catch let error as GD2Error where !done.isEmpty {
            writeError("completed so far: \(done.joined(separator: ", "))")
            writeError("fix the error below, then run the same command again to continue")
            throw error
        }
    }

    private func report(_ new: PeerInfo) throws {
        try render(new, as: common.output, names: [new.name]) {
            "replaced node \(old) with \(new.name)\n"
        }
    }

    private func prompt(_ old: PeerInfo, _ count: Int) -> String {
        let prompt =
            "Replace \(count.counted("brick")) on \(old.name) with bricks on the new node, "
            + "and remove the old node from the cluster?"
        guard !old.online else { return prompt }
        return prompt + " The node is offline and must stay offline. If it comes back, clients "
            + "could write to its bricks, and those writes would be lost."
    }

    private func plan(
        _ nodes: NodeReplacement, _ bricks: [NodeReplacement.Brick], _ expected: DryRunInfo
    ) throws {
        let old = nodes.old
        var changes: [PendingChange] = []
        var notes = expected.notes
        if nodes.new == nil {
            changes.append(
                PendingChange(.create, "peer/\(new)", "the new node \(new) would join the cluster"))
            notes.append(
                "a dry run cannot check the new node's pairing code or disks; "
                    + "before you replace the node, mount the new disks at the same "
                    + "paths as on the old node")
        }
        changes += bricks.map { brick in
            PendingChange(
                .set, "volume/\(brick.volumeName)",
                "\(new):\(brick.path) would replace \(old.name):\(brick.path) in "
                    + "volume \(brick.volumeName)")
        }
        changes +=
            expected.changes + [
                PendingChange(.delete, "peer/\(old.name)", "node \(old.name) would be removed")
            ]
        try render(
            DryRunInfo(changes: changes, notes: notes), as: common.output,
            names: changes.map(\.object)
        ) {
            (changes.map(\.text) + notes.map { "note: \($0)" }).map { $0 + "\n" }.joined()
        }
        throw ExitCode(ExitStatus.changesPending.rawValue)
    }

    /// Throws if a dependent would block the final removal, which is forced for an offline node.
    private func dependents(of old: PeerInfo, _ client: APIClient) async throws -> DryRunInfo {
        let request = try API.peerReplacePlan(old.id).query("force", old.online ? nil : "true")
        do {
            return try await client.get(request)
        } catch let error as GD2Error where error.code == .notFound {
            let note =
                "the node's dependents were not checked, because gd2-rest is an older version"
            return DryRunInfo(changes: [], notes: [note])
        }
    }

    /// Returns the losses that `--discard-data` accepts. `new` is nil until the node has joined.
    private func check(
        _ bricks: [NodeReplacement.Brick], _ old: PeerInfo, _ new: PeerInfo?, _ client: APIClient
    ) async throws -> [PendingChange] {
        var losses: [PendingChange] = []
        for brick in bricks {
            losses += try await client.dryRun(request(brick, old, new)).changes.filter(\.isLoss)
        }
        return losses
    }

    private func replace(_ brick: NodeReplacement.Brick, _ old: PeerInfo, _ new: PeerInfo)
        async throws
    {
        // The only node that can miss this change is the one being removed.
        try await common.change(
            request(brick, old, new),
            step: "replace \(old.id):\(brick.path)", printsWarnings: false)
    }

    private func request(
        _ brick: NodeReplacement.Brick, _ old: PeerInfo, _ new: PeerInfo?
    ) throws -> APIRequest<VolumeInfo> {
        var request = ReplaceBrickReq(
            oldPeer: old.id, oldPath: brick.path, newPeer: new?.id, newPath: brick.path)
        request.flags = flags.names
        // A new node has empty disks. The check for the root file system still catches a disk that
        // is not mounted.
        if code != nil { request.flags?["create-brick-dir"] = true }
        if new == nil { request.sourceOnly = true }
        request.discardData = discard.field
        if !old.online { request.fence = [old.id] }
        return try API.replaceBrick(brick.volumeName, body: request)
    }

    /// Adds the new node. If the old node has the same name, renames the old node first.
    private func successor(of nodes: NodeReplacement, _ done: inout [String]) async throws
        -> PeerInfo
    {
        if let known = nodes.new { return known }
        if nodes.isNameTaken {
            let former = NodeReplacement.formerName(old)
            var request = PeerEditReq()
            (request.name, request.addresses) = (former, [former])
            try await common.changeCluster(
                API.editPeer(nodes.old.id, body: request), step: "rename \(old)")
            done.append("renamed the old node to \(former)")
        }
        var added = PeerAddReq(addresses: [new])
        added.code = code
        let answer = try await common.changeCluster(API.addPeer(body: added), step: "add \(new)")
        done.append("added the new node \(new)")
        return try answer.value
    }
}

/// The node being replaced and its replacement.
struct NodeReplacement {
    struct Brick { var volumeName: String, path: String }

    var old: PeerInfo
    /// Nil if the node has not joined the cluster yet.
    var new: PeerInfo?
    /// Whether the old node still has the name that the new node needs.
    var isNameTaken = false

    static func formerName(_ name: String) -> String { name + "-replaced" }

    /// `peer` looks up a node in the cluster.
    init(
        _ old: String, _ new: String, code: String?,
        peer: (String) async throws -> PeerInfo?
    ) async throws {
        // An earlier run may already have renamed the old node.
        var leaving = try await peer(Self.formerName(old))
        if leaving == nil { leaving = try await peer(old) }
        guard let leaving else {
            throw GD2Error(.notFound, "node \(old) does not exist; see glustercli peer status")
        }
        self.old = leaving
        let coming = try await peer(new)
        if let coming, coming.id != leaving.id {
            guard coming.online || !leaving.online else {
                throw GD2Error(
                    .unavailable,
                    "cannot replace node \(old) with \(new): \(new) is unreachable. "
                        + "To replace \(new) instead, run glustercli peer replace \(new) \(old)")
            }
            self.new = coming
            return
        }
        guard code != nil else {
            throw GD2Error(
                .invalid,
                "\(new) is not in the cluster yet; run glustercli peer pair on \(new), and pass "
                    + "the pairing code with --code")
        }
        isNameTaken = coming != nil
        guard !isNameTaken || !leaving.online else {
            throw GD2Error(
                .conflict,
                "cannot give the new node the name \(old): the old node is still online; "
                    + "use a different name")
        }
    }

    static func bricks(of peer: String, in volumes: [VolumeInfo]) -> [Brick] {
        volumes.sorted { $0.name < $1.name }.flatMap { volume in
            var paths = volume.subvols.flatMap(\.bricks).filter { $0.peerID == peer }.map(\.path)
            if let arbiter = volume.thinArbiter, arbiter.peerID == peer {
                paths.append(arbiter.path)
            }
            return paths.map { Brick(volumeName: volume.name, path: $0) }
        }
    }
}
