import CLIClient
import CLICommands
import FeatureAPI
import GD2Client
import GD2Error
import Glibc
import RESTAPI

extension GlusterVerb {
    /// The volume lifecycle. glusterd rejects a change to the current state, and scripts match its
    /// error text.
    static let changeVerbs = [
        GlusterVerb(
            name: "volume create",
            usage: "<NEW-VOLNAME> [[replica <COUNT> [arbiter <COUNT>]]|[replica 2 thin-arbiter 1]] "
                + "[disperse [<COUNT>]] [disperse-data <COUNT>] [redundancy <COUNT>] "
                + "[transport <tcp>] <NEW-BRICK> <TA-BRICK>... [force]",
            summary: "create a volume from the given bricks", least: 2,
            title: "volume create"
        ) { arguments, cluster in
            let given = try GlusterArguments(arguments, cluster.call, accepting: .force)
            let syntax = try CreateSyntax(
                given.arguments(from: 1), force: given.isForced || cluster.call.ignoresWarnings)
            if (try? await cluster.volume(given.name)) != nil {
                var refusal = Refusal("Volume \(given.name) already exists")
                refusal.number = 0
                throw refusal
            }
            if let prompt = syntax.prompt, isatty(STDIN_FILENO) == 1 {
                try given.common.confirm(prompt)
            }
            try await cluster.namingHosts(in: arguments) {
                let body = VolCreateReq(name: given.name, syntax.parsed, flags: newBrickFlags)
                try await given.common.perform(ChangeOperation(API.volumeCreate(body: body)))
            }
            return try await done(
                "Create", arguments[0], cluster, ": please start the volume to access data")
        },
        GlusterVerb(
            name: "volume start", usage: "<VOLNAME> [force]",
            summary: "start a volume",
            least: 1, title: "volume start"
        ) { arguments, cluster in
            let volume = try await cluster.volume(arguments[0])
            if volume.state == .started, arguments.last != "force" {
                throw Refusal("Volume \(volume.name) already started")
            }
            let given = try GlusterArguments(arguments, cluster.call, accepting: .force)
            let force = try VolumeOperations.force(given.arguments(from: 1)) || given.isForced
            let start = try VolumeOperations.start(given.name, force: force)
            do { _ = try await given.common.change(start.request) } catch let error
                as GD2Error where !force && error.fields["reason"] == "brick-failed"
            {
                throw await undoStart(of: given.name, after: error, cluster)
            }
            return try await done("Start", arguments[0], cluster)
        },
        GlusterVerb(
            name: "volume stop", usage: "<VOLNAME> [force]",
            summary: "stop a volume",
            least: 1, title: "volume stop"
        ) { arguments, cluster in
            let volume = try await cluster.volume(arguments[0])
            if volume.state != .started, arguments.last != "force" {
                throw Refusal("Volume \(volume.name) is not in the started state")
            }
            let given = try GlusterArguments(arguments, cluster.call, accepting: .force)
            let force = try VolumeOperations.force(given.arguments(from: 1)) || given.isForced
            try await given.common.perform(VolumeOperations.stop(given.name, force: force))
            return try await done("Stop", arguments[0], cluster)
        },
        GlusterVerb(
            name: "volume delete", usage: "<VOLNAME>",
            summary: "delete a stopped volume",
            least: 1, most: 1, title: "volume delete"
        ) { arguments, cluster in
            let volume = try await cluster.volume(arguments[0])
            if volume.state == .started {
                throw Refusal(
                    "Volume \(volume.name) has been started.Volume needs to be stopped before "
                        + "deletion.")
            }
            // glusterd-volume-ops.c, `glusterd_op_stage_delete_volume`.
            if try await hasPeerDown(volume, cluster) {
                throw Refusal("Some of the peers are down")
            }
            try await cluster.common.perform(VolumeOperations.delete(arguments[0]))
            return reply("Delete", volume)
        },
    ]

    /// A node still counts as connected for a moment after it stops. If one of the volume's nodes
    /// does not respond, this waits for its status to change.
    private static func hasPeerDown(_ volume: VolumeInfo, _ cluster: GlusterCluster) async throws
        -> Bool
    {
        var isDown = false
        _ = try await Polling(limit: .seconds(5), pause: .milliseconds(200)).wait {
            isDown = try await !cluster.peers().allSatisfy(\.isConnected)
            if isDown { return true }
            let daemons = try await cluster.get(API.volumeDaemons(volume.id))
            return daemons.allSatisfy { $0.message == nil }
        }
        return isDown
    }

    /// Returns why a volume that has just started must not be stopped, or nil if it has no clients.
    /// `running` is the number of bricks that are not known to be offline.
    static func stopBlocker(_ bricks: [BrickDetail], running: Int) -> String? {
        let lists = bricks.compactMap(\.clients)
        if lists.joined().contains(where: { !$0.kind.hasPrefix("gd2-") }) {
            return "clients have mounted it"
        }
        return lists.count < running
            ? "clients may be using it (not all bricks could be checked)" : nil
    }

    /// With glusterd, a volume whose brick fails stays stopped, and scripts repeat the command
    /// (tests/bugs/glusterfs-server/bug-889996.t). A volume is left running if it may have clients,
    /// or has changed since the start, for example through `start force`.
    private static func undoStart(
        of name: String, after failure: GD2Error, _ cluster: GlusterCluster
    ) async -> Refusal {
        guard let tag = failure.fields["etag"] else { return Refusal(failure.message) }
        do {
            let bricks = try await cluster.get(API.volumeBricksStatus(name))
            let details = try await cluster.get(API.brickDetails(name, "clients"))
            if let blocker = stopBlocker(details, running: bricks.count { $0.online != false }) {
                return Refusal("\(failure.message); the volume was left running because \(blocker)")
            }
            var client = try cluster.common.client
            client.ifMatch = tag
            try await client.send(VolumeOperations.stop(name, force: false).request)
        } catch let error as GD2Error where error.code == .preconditionFailed {
            return Refusal(
                "\(failure.message); "
                    + "the volume was not stopped because another command "
                    + "changed it in the meantime")
        } catch {
            return Refusal(
                "\(failure.message); the volume may still be running "
                    + "because it could not be stopped: \(error)")
        }
        return Refusal(
            "\(failure.message); the volume has been stopped; "
                + "to start it without the failed brick, run gluster volume start \(name) force")
    }

    private static func done(
        _ verb: String, _ name: String, _ cluster: GlusterCluster, _ more: String = ""
    ) async throws -> Reply { reply(verb, try await cluster.volume(name), more) }

    private static func reply(_ verb: String, _ volume: VolumeInfo, _ more: String = "") -> Reply {
        Reply(
            text: "volume \(verb.lowercased()): \(volume.name): success\(more)\n",
            xml: [
                XML(
                    "vol\(verb)",
                    [XML("volume", [XML("name", volume.name), XML("id", volume.id)])])
            ])
    }
}
