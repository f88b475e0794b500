import EventLoops
import Feature
import GD2Error
import GlusterModel
import Synchronization

/// Restores the threads of a brick's bitrot-stub xlator by making the brick reload its volfile.
///
/// In GlusterFS 10 and 11, every second reload cancels these threads, and the next one starts them
/// again (bit-rot-stub.c, `reconfigure`). The cancelled worker leaves its mutex locked. A scrub
/// status request then blocks one of the brick's I/O threads forever (bit-rot-stub-helpers.c,
/// `br_stub_worker_enqueue`), and two such requests can hang the whole brick.
final class StubThreads: Sendable {
    static let worker = "glfs_brswrker"
    /// A second reload within this time could cancel the threads that the first one has started.
    private static let reloadTime = Duration.seconds(5)
    static let poll = Duration.milliseconds(100)

    private let clock: ServiceClock
    private let reloads = Mutex<[Int32: Duration]>([:])

    init(clock: ServiceClock = .system) { self.clock = clock }

    func reload(_ brick: NodeProcess, of volume: Volume, on node: any NodeTools) async {
        let now = clock.now()
        let isDue = reloads.withLock { reloads in
            reloads = reloads.filter { now - $0.value < Self.reloadTime }
            guard reloads[brick.pid] == nil else { return false }
            reloads[brick.pid] = now
            return true
        }
        if isDue { await node.reload(brick, of: volume) }
    }

    /// Returns once every running brick of the volume on this node has its worker thread.
    func require(for volume: Volume, on node: any NodeTools) async throws(GD2Error) {
        let end = clock.now() + Self.reloadTime
        while true {
            var unready: BrickPath?
            for process in await node.processes(of: volume) where process.waits[Self.worker] == nil
            {
                guard case .brick(let path) = process.role else { continue }
                unready = path
                if clock.now() < end { await reload(process, of: volume, on: node) }
            }
            guard let unready else { return }
            guard clock.now() < end, (try? await clock.sleep(Self.poll)) != nil else {
                throw GD2Error(
                    .unavailable,
                    "bitrot detection is not ready on brick \(unready); try again in a minute")
            }
        }
    }
}
