import BrickAPI
import EventLoops
import Glibc
import GlusterModel
import StoreAPI
import StoreSchema

/// Times only the calls that a volume creation makes to other daemons: a write through gd2-store, a
/// gd2-brickd call about an unknown volume, and a second write. Runs once per line of standard
/// input and prints the time in milliseconds.
@main
struct Calls {
    let store: StoreClient
    let bricks: BrickClient

    /// gd2-bench-calls STORE-SOCKET BRICKD-SOCKET
    static func main() async throws {
        let arguments = CommandLine.arguments
        guard arguments.count == 3 else { fatalError("\(arguments[0]) STORE-SOCKET BRICKD-SOCKET") }
        let calls = Calls(
            store: try StoreClient(
                path: arguments[1],
                caller: CallerBuild(program: "gd2-rest", report: SuiteBuild.current.report)),
            bricks: try BrickClient(path: arguments[2]))
        try await withThrowingDiscardingTaskGroup { group in
            group.addTask { try await calls.store.run() }
            group.addTask { try await calls.bricks.run() }
            try await calls.answer()
            group.cancelAll()
        }
    }

    private func answer() async throws {
        let (store, bricks) = (store, bricks)
        let key = try await store.identity().keys.prefix + "bench"
        let volume = VolumeID(high: 1, low: 1)
        let put = [StoreAPI.Operation.put(key: key, value: [UInt8](repeating: 120, count: 260))]
        let chain = { @Sendable () async throws in
            _ = try await store.txn(if: [], then: put)
            _ = try await bricks.status(of: volume, timeout: .seconds(5))
            _ = try await store.txn(if: [], then: put)
        }
        try await onEventLoop { try await chain() }
        while readLine() != nil {
            // Run on the connections' event loop, as changes in gd2-rest do.
            let took = try await onEventLoop {
                try await ContinuousClock().measure { try await chain() }
            }
            print(took / .milliseconds(1))
            fflush(nil)
        }
    }
}
