import GD2Error
import GlusterModel
import Synchronization

/// The nodes whose gd2-brickd has let a call time out. Work that tolerates such a node waits for it
/// only once, because the timeouts of all its calls together would exceed that of the request.
final class TimedOutNodes: Sendable {
    @TaskLocal static var current: TimedOutNodes?

    private let errors = Mutex<[PeerID: GD2Error]>([:])

    static func waitOnce(in body: () async throws(GD2Error) -> Void) async throws(GD2Error) {
        let failure: GD2Error? = await $current.withValue(current ?? TimedOutNodes()) {
            do throws(GD2Error) { try await body() } catch { return error }
            return nil
        }
        if let failure { throw failure }
    }

    subscript(peer: PeerID) -> GD2Error? {
        get { errors.withLock { $0[peer] } }
        set { errors.withLock { $0[peer] = newValue } }
    }
}
