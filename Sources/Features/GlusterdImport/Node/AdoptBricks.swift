import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Processes
import Transaction

/// Adopts glusterd's bricks unchanged. They already have their volume ID, and keep it even if the
/// change is rolled back.
struct AdoptBricks: StepAction {
    let name = StepName.adoptBricks
    let marksBricks = true

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let host = await node.host(of: node.peer) ?? "\(node.peer)"
        let isKept = logged("access", node.glusterdMark, access(node.glusterdMark, F_OK)) == 0
        guard isKept || !GlusterdProcess.isRunning() else {
            throw GD2Error(
                .conflict,
                "cannot take over the bricks while glusterd is running on \(host); "
                    + "to stop glusterd and its bricks, run systemctl disable --now glusterd")
        }
        for brick in step.arguments.bricks {
            try Self.check(brick.path, of: step.arguments.volume, on: host)
        }
        let paths = Set(step.arguments.bricks.map(\.path))
        let running = LocalGlusterd().bricks().filter { paths.contains($0.path) }
        if let other = Self.other(
            than: running, on: paths, ProcessTable.processes(named: ["glusterfsd"]))
        {
            throw GD2Error(
                .conflict,
                "a brick on \(host) is in use by a glusterfsd process "
                    + "that glusterd is not tracking; "
                    + "to stop the process, run kill \(other) on \(host)"
            )
        }
        // If glusterd stays for now, the takeover happens when this node is converted.
        for brick in running where !isKept { try await node.takeOver(brick) }
    }

    /// Returns an unknown process that serves one of `paths`. gd2 would start a second process for
    /// that brick.
    static func other(
        than known: [GlusterdBrick], on paths: Set<BrickPath>, _ processes: [ProcessTable.Entry]
    ) -> Int32? {
        let (pids, names) = (Set(known.map(\.pid)), Set(paths.map { "\($0)" }))
        return processes.first { process in
            !pids.contains(process.pid)
                && process.value(after: "--brick-name").map(names.contains) == true
        }?.pid
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}

    static func check(
        _ path: BrickPath, of volume: VolumeID, on host: String
    ) throws(GD2Error) {
        let found = Xattrs("\(path)").logging().read("trusted.glusterfs.volume-id", atMost: 16)
        guard let found, found.count == 16 else {
            throw GD2Error(
                .invalid, "brick \(host):\(path) has no volume ID; check that its disk is mounted")
        }
        guard found == volume.bytes else {
            throw GD2Error(.conflict, "brick \(host):\(path) belongs to another volume")
        }
    }
}
