import EventLoops
import Feature
import FeatureModel
import GlusterModel
import Synchronization

/// Restarts signing in the cases where GlusterFS 10 and 11 stop it:
/// - A brick has no signing thread (``StubThreads``). Its signatures are queued until it has one.
/// - A brick that connects back to the bitrot daemon may put the connection on the wrong list
///   (changelog-ev-handle.c, `changelog_ev_connector`), and then never reports written files.
///   A new bitrot daemon gets new connections, and signs all files again.
/// - A bitrot daemon that connects before the brick has read its new volfile skips that brick
///   (bit-rot.c, `br_brick_connect`), and has no thread for it.
final class SigningReconciler: Sendable {
    var reconciler: NodeReconciler {
        .forEachVolume(
            "bitrot-signing", summary: "Restarts bitrot signing if it has stopped.",
            where: { self.isNeeded(by: $0) },
            run: { await self.run(for: $0, on: $1) })
    }

    private let threads: StubThreads
    private let turns = Mutex(Turns<Subject>())
    private let restarts = Mutex<[VolumeID: Restarts]>([:])
    /// Whether a brick has an unsigned file whose last write is older than the given number of
    /// seconds.
    private let hasUnsigned: @Sendable (BrickPath, Int) async -> Bool

    private enum Subject: Hashable {
        case brick(BrickPath)
        case signer(VolumeID)
    }

    /// Restarts of the bitrot daemon since it was last seen to work.
    private struct Restarts {
        var count: Int
        /// The process that was restarted last, and the process that replaced it.
        var ended: Int32
        var successor: Int32?
    }

    /// The thread names in a brick and in the bitrot daemon, which has one such thread per brick.
    static let signing = "glfs_brssign"
    static let listening = "glfs_clogcbki"
    /// A thread that has blocked only once has not received any events yet.
    private static let idleWaits = 1
    /// The minimum age of a bitrot daemon that is restarted. On a busy host, several daemons in a
    /// row can fail to connect, so the age doubles only after the first few restarts.
    private static let restartAge = Duration.seconds(30)
    private static let quickRestarts = 4
    private static let doublings = 9

    /// The time allowed for signing, in addition to the configured signing delay.
    private static let signingSeconds = 20

    init(
        _ threads: StubThreads = StubThreads(),
        hasUnsigned: @escaping @Sendable (BrickPath, Int) async -> Bool = { brick, seconds in
            await blocking(within: BitrotLimits.diskWait) {
                BrickFiles(brick).hasUnsigned(afterSeconds: seconds)
            } ?? false
        }
    ) {
        self.threads = threads
        self.hasUnsigned = hasUnsigned
    }

    func isNeeded(by volume: Volume) -> Bool { BitrotOption.isOn(volume) }

    func run(for volume: Volume, on node: any NodeTools) async {
        let processes = await node.processes(of: volume)
        let bricks = processes.count { if case .brick = $0.role { true } else { false } }
        for process in processes {
            switch process.role {
            case .brick(let path):
                let isDeaf = process.waits[Self.signing] == nil
                if isTurn(.brick(path), isWrong: isDeaf) {
                    await threads.reload(process, of: volume, on: node)
                }
            case .daemon(BitrotDaemon.signer.kind):
                if await needsRestart(process, of: volume, node.peer, bricks: bricks) {
                    await node.restartDaemon(BitrotDaemon.signer.kind, of: volume)
                }
            case .daemon: break
            }
        }
    }

    private func needsRestart(
        _ signer: NodeProcess, of volume: Volume, _ peer: PeerID, bricks: Int
    ) async -> Bool {
        let listenerWaits = signer.waits[Self.listening] ?? []
        let isUnresponsive =
            listenerWaits.count < bricks || listenerWaits.contains { $0 <= Self.idleWaits }
        if !isUnresponsive { restarts.withLock { $0[volume.id] = nil } }
        let count = restartCount(of: signer, volume.id)
        let doublings = min(max(count + 1 - Self.quickRestarts, 0), Self.doublings)
        guard signer.age >= Self.restartAge * (1 << doublings) else { return false }
        let seconds = BitrotOption.settlingSeconds(of: volume) + Self.signingSeconds
        guard isTurn(.signer(volume.id), isWrong: isUnresponsive) else { return false }
        var isBehind = false
        for brick in volume.bricks(of: peer) where !isBehind {
            isBehind = await hasUnsigned(brick.path, seconds)
        }
        guard isBehind else { return false }
        restarts.withLock { $0[volume.id] = Restarts(count: count + 1, ended: signer.pid) }
        _ = isTurn(.signer(volume.id), isWrong: false)
        return true
    }

    /// Returns 0 for a daemon that started for another reason, for example because bitrot detection
    /// was enabled again.
    private func restartCount(of signer: NodeProcess, _ volume: VolumeID) -> Int {
        restarts.withLock { restarts in
            guard let known = restarts[volume] else { return 0 }
            if signer.pid == known.ended { return known.count }
            guard known.successor ?? signer.pid == signer.pid else { return 0 }
            restarts[volume]?.successor = signer.pid
            return known.count
        }
    }

    private func isTurn(_ subject: Subject, isWrong: Bool) -> Bool {
        turns.withLock { $0.take(subject, isWrong: isWrong) }
    }
}

extension BitrotOption {
    /// How long after its last write a file is signed.
    fileprivate static func settlingSeconds(of volume: Volume) -> Int {
        volume.options[expiryTime].flatMap { Int($0) } ?? 120
    }
}
