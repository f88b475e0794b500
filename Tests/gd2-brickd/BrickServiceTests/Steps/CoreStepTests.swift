import FoundationEssentials
import GD2Error
import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import Synchronization
import TemporaryFolder
import Testing
import Transaction

@testable import BrickService

/// Covers what the core steps do before they change a directory's volume ID. Changing it needs root
/// (`BrickDirectoryTests`).
@Suite struct CoreStepTests {
    private static func step(at path: String) throws -> Step {
        let brick = Brick(
            id: BrickID(high: 3, low: 1), peer: StepFixture.peer,
            path: try BrickPath(validating: path), index: 0)
        return Step(
            name: .removeBricks, peer: StepFixture.peer,
            arguments: BrickArguments(
                volume: VolumeID(high: 4, low: 1), name: try VolumeName(validating: "gv1"),
                bricks: [brick], flags: BrickFlags()))
    }

    private struct Gone: Error {}

    @Test(
        arguments: [(GD2Error(.conflict, "it runs"), .conflict), (nil, .unavailable)]
            as [(GD2Error?, ErrorCode)])
    func aBrickIsNotFreedWhileItsProcessRuns(why: GD2Error?, code: ErrorCode) async throws {
        try await TemporaryFolder.with { directory in
            // Left behind by an interrupted removal.
            let left = "\(directory)/.gd2-removed-\(VolumeID(high: 4, low: 1))"
            try FileManager.default.createDirectory(
                atPath: left, withIntermediateDirectories: false)
            let step = try Self.step(at: directory)
            let counter = Counter()
            for isRunning in [true, false] {
                let action = RemoveBricks(
                    waitForEnd: { _, _ in
                        guard isRunning else { return }
                        if let why { throw why }
                        throw Gone()
                    }, remove: { _ in counter.value.withLock { $0 += 1 } },
                    log: Logger(label: "test"))
                do {
                    try await action.run(step, on: StepFixture.Node())
                    #expect(!isRunning)
                } catch { #expect(isRunning && (error as? GD2Error)?.code == code) }
                #expect(counter.value.withLock(\.self) == (isRunning ? 0 : 1))
            }
        }
    }

    private final class Counter: Sendable { let value = Mutex(0) }

    /// The check does not access the other brick's disk, which may have failed.
    @Test(arguments: [("new", true), ("new/below", true), ("old", false)])
    func rejectsAPathThatOverlapsAnotherVolumesBrick(other: String, isRefused: Bool) async throws {
        try await TemporaryFolder.with { directory in
            try await StepFixture.with([]) { node in
                try await node.addVolume(2, at: "\(directory)/\(other)")
                let checks = BrickChecks(cluster: ClusterReader(node.mirror))
                let path = try BrickPath(validating: "\(directory)/new")
                var why = ""
                do {
                    try checks.examine(
                        [path], BrickFlags(force: true), of: VolumeID(high: 4, low: 1))
                } catch { why = "\(error)" }
                #expect(why.contains("\(other) of another volume") == isRefused, "\(why)")
            }
        }
    }

    @Test(arguments: [
        ("/var/lib/gd2/brickd/b", true), ("/var/lib/glusterd/gd2/b", true), ("/var/lib", true),
        ("/var/lib/gd2-bricks/b", false),
    ])
    func aStateDirectoryCannotHoldABrick(path: String, isRefused: Bool) throws {
        let directory = BrickDirectory(path: try BrickPath(validating: path))
        var message = ""
        do { try directory.checkApart(from: [], []) } catch { message = error.message }
        #expect(message.contains("state directory") == isRefused, "\(message)")
    }
}
