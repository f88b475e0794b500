import ArgumentParser
import CLIClient
import FeatureAPI
import Formats
import GD2Error
import RESTAPI

struct GeoFailbackCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "failback",
        abstract: "Copy changes made since the failover back to the primary site.",
        discussion: """
            Example:
              glustercli geo-replication failback copy h1::gv0
            Run this command at the secondary site. Specify the local volume first ("copy" in the \
            example), then the original primary volume. Clients can write to the local volume \
            until most changes have been copied. The volume is then made read-only. After the \
            remaining changes are copied, it becomes the secondary again.
            If the command is interrupted, run it again to resume.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var session: SessionArguments
    @Option(help: "The SSH port of the primary site.") var sshPort = GeoOperations.defaultSSHPort

    func run() async throws {
        try await running {
            var spec = try GeoOperations.creation(session.volume, session.remote, port: sshPort)
            spec.isFailback = true
            let creation = API.georepCreateByName(body: spec)
            if change.dryRun { return try await common.plan(creation) }
            try common.confirm(
                "Copy changes back to \(session.remote) and make \(session.volume) read-only?")
            try checkVolumeName(session.volume)
            if try await !common.hasSucceeded() {
                if (try? await status())?.isFailback != true {
                    try await common.change(creation, step: "create")
                }
                try await catchUp("copying changes; clients can still write")
                let readOnly = VolOptionReq(options: ["features.read-only": "on"])
                try await common.changeAgain(API.volumeOptions(session.volume, body: readOnly))
                try await common.confirmOptions(of: session.volume)
                try await catchUp(
                    "volume \(session.volume) is now read-only; copying the remaining changes")
            }
            try await common.change(API.georepDemote(session.volume))
            try common.printOutcome(
                "\(session.remote) is up to date; switch the clients back to it")
        }
    }

    private func status() async throws -> GeorepSession {
        try await common.client.get(API.georepStatus(session.volume, session.remote))
    }

    /// Waits until the primary site has everything written so far. This can take days.
    private func catchUp(_ note: String) async throws {
        writeError(note)
        try await common.changeAgain(
            API.georepConfigSet(session.volume, session.remote, body: ["checkpoint": "now"]))
        let found = try await status()
        // After a restore of the store, the workers stay stopped until the session is restarted.
        let isHeld = found.state == .started && found.workers.contains { $0.status == "Stopped" }
        if isHeld {
            try await common.changeAgain(API.georepStop(session.volume, session.remote, body: nil))
        }
        if isHeld || found.state != .started {
            try await common.changeAgain(API.georepStart(session.volume, session.remote, body: nil))
        }
        let sets = try await common.client.get(API.volumeInfo(session.volume)).subvols
        while true {
            let workers = try await status().workers
            if let failed = workers.first(where: { $0.failures > 0 }) {
                throw GD2Error(
                    .conflict,
                    "cannot copy \(failed.failures.counted("change")) from "
                        + "\(failed.host):\(failed.brick); see "
                        + "/var/log/glusterfs/geo-replication on that node"
                )
            }
            let done = Set(
                workers.filter { $0.status == "Active" && $0.isCheckpointDone }.map {
                    $0.peerID + $0.brick
                })
            if sets.allSatisfy({ $0.bricks.contains { done.contains($0.peerID + $0.path) } }) {
                return
            }
            try await Task.sleep(for: .seconds(2))
        }
    }
}
