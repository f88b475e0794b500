import GD2Error
import GlusterModel
import Synchronization

@testable import BrickService

/// Shared processes that serve every brick listed for them, unless the test overrides that.
final class FakeMultiplexer: Multiplexer {
    struct State {
        var lists: [SharedProcessID: [BrickPath]] = [:]
        /// Volfile ids.
        var attached: [String] = []
        var detached: [String] = []
        var dropped: Set<String> = []
        /// The shared log of each brick log.
        var links: [String: String] = [:]
        var refuses = false
        var hangs = false
    }

    let state = Mutex(State())
    var now: State { state.withLock { $0 } }

    func volfile(_ id: String, for pid: Int32?) async -> String? { "" }
    func attach(_ volfile: String, id: String, to place: SharedProcessID) async throws {
        if now.refuses { throw GD2Error(.conflict, "it refused") }
        state.withLock { $0.attached.append(id) }
    }
    func detach(_ brick: BrickPath, from place: SharedProcessID) async throws {
        if now.hangs { throw GD2Error(.timedOut, "it did not answer") }
        state.withLock {
            $0.detached.append("\(brick)")
            $0.dropped.remove("\(brick)")
        }
    }
    func has(_ brick: BrickPath, in place: SharedProcessID) async -> Bool? {
        !now.dropped.contains("\(brick)")
    }
    func openBricks(of pid: Int32) async -> Int { 0 }
    func listed(in place: SharedProcessID) -> [BrickPath] { now.lists[place] ?? [] }
    func list(_ bricks: [BrickPath], in place: SharedProcessID) throws {
        state.withLock { $0.lists[place] = bricks.isEmpty ? nil : bricks }
    }
    func keepMounted(_ brick: BrickPath, for place: SharedProcessID) async {}
    func link(_ log: String, to shared: String?) { state.withLock { $0.links[log] = shared } }
}
