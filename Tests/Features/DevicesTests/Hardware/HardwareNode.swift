import Feature
import GD2Error
import GlusterModel
import NodeTesting
import Synchronization

/// Node n1 of a ``DeviceSite``. A program without a reply succeeds with no output.
final class HardwareNode: QuietNode {
    let peer = DeviceSite.id(1)
    let directories: NodeDirectories
    let events = Mutex<[FeatureEvent]>([])
    private let volumes: [Volume]
    private let replies = Mutex<[String: ClientRun]>([:])

    init(state: String = "/none", volumes: [Volume] = []) {
        directories = NodeDirectories(state: state, logs: "", run: "", gluster: "", programs: "")
        self.volumes = volumes
    }

    func reply(_ program: String, _ output: String, status: Int = 0) {
        replies.withLock { $0[program] = ClientRun(status: status, output: output) }
    }

    func attach(_ disks: String) { reply("/bin/lsblk", #"{"blockdevices":[\#(disks)]}"#) }

    func managedVolumes() async -> [Volume] { volumes }

    func emit(_ event: FeatureEvent) async throws(GD2Error) { events.withLock { $0.append(event) } }

    func runOutside(_ program: String, _ arguments: [String], within deadline: Duration)
        async throws(GD2Error) -> ClientRun
    {
        replies.withLock { $0[program] } ?? ClientRun(status: 0, output: "")
    }
}
