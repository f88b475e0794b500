import Feature
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import Synchronization
import Testing

@testable import FeatureNode

/// A fake node with one brick disk. It simulates the LVM commands that snapshots use.
private final class ThinNode: QuietNode {
    struct State {
        var volumes = ["brick1"]
        var calls: [String] = []
        /// The first command with this prefix fails.
        var failing: String?
    }

    let state: Mutex<State>

    init(failing: String? = nil) { state = Mutex(State(failing: failing)) }

    var volumes: [String] { state.withLock { $0.volumes.sorted() } }
    /// The commands that were run, except for read-only ones.
    var calls: [String] { state.withLock { $0.calls.filter { !$0.hasPrefix("/sbin/lvs") } } }

    func runOutside(
        _ program: String, _ arguments: [String], within deadline: Duration
    ) async throws(GD2Error) -> ClientRun {
        state.withLock { state in
            let call = ([program] + arguments).joined(separator: " ")
            state.calls.append(call)
            if let failing = state.failing, call.hasPrefix(failing) {
                state.failing = nil
                return ClientRun(status: 5, output: "", errors: "  WARNING: noise\n  it is busy\n")
            }
            switch program {
            case "/sbin/lvs": return ClientRun(status: 0, output: Self.report(state.volumes))
            case "/sbin/lvcreate":
                guard let name = arguments.firstIndex(of: "--name") else { break }
                if state.volumes.contains(arguments[name + 1]) {
                    return ClientRun(status: 5, output: "  it already exists\n")
                }
                state.volumes.append(arguments[name + 1])
            case "/sbin/lvrename":
                state.volumes.removeAll { $0 == arguments[1] }
                state.volumes.append(arguments[2])
            case "/sbin/lvremove":
                let selected = arguments.last?.split(separator: " ").first?.dropFirst(8) ?? ""
                state.volumes.removeAll { $0 == selected }
            default: break
            }
            return ClientRun(status: 0, output: "")
        }
    }

    /// Returns a report in the format of lvs 2.03.16.
    static func report(_ names: [String]) -> String {
        let rows = names.map { name in
            """
                          {"vg_name":"vg", "lv_name":"\(name)", "segtype":"thin", \
            "pool_lv":"pool", "lv_kernel_major":"254", "lv_kernel_minor":"4", \
            "lv_size":"1024", "data_percent":"3.18", \
            "metadata_percent":""}
            """
        }
        return """
              {
                  "report": [
                      {
                          "lv": [
            \(rows.joined(separator: ",\n"))
                          ]
                      }
                  ]
              }
            """
    }
}

@Suite struct ThinCopyTests {
    private let snapshot = VolumeID(high: 1, low: 1)
    private let restore = VolumeID(high: 2, low: 2)

    private func copy(_ node: ThinNode) throws -> any BrickCopy {
        // Nothing is mounted at this path.
        let mount = BrickDisk.Mount(directory: "/nowhere/b1", type: "xfs", options: "rw,noatime")
        let brick = Brick(
            id: BrickID(high: 0, low: 1), peer: node.peer,
            path: try BrickPath(validating: "/nowhere/b1/brick"), index: 0)
        return brick.copy(
            of: snapshot, on: BrickDisk(group: "vg", volume: "brick1", mount: mount), node)
    }

    @Test func takingAndRemovingACopyAreIdempotent() async throws {
        let node = ThinNode()
        for _ in 1...2 { try await copy(node).execute(.take) }
        let call = "/sbin/lvcreate --yes --snapshot --name gd2-\(snapshot)-0 vg/brick1"
        #expect(node.calls == [call, call] && node.volumes == ["brick1", "gd2-\(snapshot)-0"])
        for _ in 1...2 { try await copy(node).execute(.remove) }
        #expect(node.volumes == ["brick1"])
    }

    /// gd2-brickd can crash after any of these commands.
    @Test(arguments: [
        nil, "/sbin/lvrename", "/sbin/lvchange --activate n",
        "/sbin/lvcreate --yes --snapshot --set",
        "/sbin/lvchange --activate y", "/bin/mount",
    ])
    func restoresAfterAFailure(_ failing: String?) async throws {
        let node = ThinNode()
        try await copy(node).execute(.take)
        node.state.withLock { $0.failing = failing }
        let exchange = CopyWork.exchange(restore: restore)
        if failing != nil {
            let error = await #expect(throws: GD2Error.self) {
                try await copy(node).execute(exchange)
            }
            #expect(error?.message.hasSuffix("exited with status 5: it is busy") == true)
        }
        try await copy(node).execute(exchange)
        let copyName = "gd2-\(snapshot)-0"
        #expect(node.volumes == ["brick1", copyName, "gd2-before-\(restore)-0"])
        #expect(
            node.calls.last == "/bin/mount -t xfs -o rw,noatime /dev/vg/brick1 /nowhere/b1")
        try await copy(node).execute(.drop(restore: restore))
        #expect(node.volumes == ["brick1", copyName])
    }

    @Test(arguments: ["/sbin/lvrename", "/sbin/lvcreate --yes --snapshot --set", "/bin/mount"])
    func undoesAFailedRestore(_ failing: String) async throws {
        let node = ThinNode()
        try await copy(node).execute(.take)
        node.state.withLock { $0.failing = failing }
        await #expect(throws: GD2Error.self) {
            try await copy(node).execute(.exchange(restore: restore))
        }
        for _ in 1...2 { try await copy(node).execute(.exchangeBack(restore: restore)) }
        #expect(node.volumes == ["brick1", "gd2-\(snapshot)-0"])
    }

    @Test func doesNotRestoreFromAMissingCopy() async throws {
        let node = ThinNode()
        let error = await #expect(throws: GD2Error.self) {
            try await copy(node).execute(.exchange(restore: restore))
        }
        #expect(error?.code == .notFound)
        #expect(node.calls.isEmpty)
    }
}
