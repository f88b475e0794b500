import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import VolumeData

/// Checks that a new dispersed brick has every name that the other bricks of its set have.
///
/// Equal versions do not prove that. If a brick or the healing process stops while a directory is
/// being read, GlusterFS still records the directory as healed (ec-heal.c, `__ec_heal_entry`
/// ignores the result of `ec_heal_names`). The names that it did not reach are in no heal index.
struct NameCheck: Sendable {
    enum State: Equatable, Sendable {
        case unfinished, complete
        case missing(path: String, source: Brick)
    }

    /// The progress through one source.
    private struct Walk {
        /// Nil once the walk has finished.
        var cursor: NameCalls.Cursor? = .init()
        /// An incomplete directory may be moved while the walk waits for it.
        var needsAnotherPass = false
    }

    private(set) var state = State.unfinished
    private var walks: [BrickID: Walk] = [:]
    /// A change to either value means that the brick may have been emptied.
    private var subject: (brick: Brick, startRequests: Int)?

    /// Continues from the page at which the previous call stopped. `sources` are in order of
    /// preference.
    mutating func advance(
        _ brick: Brick, from sources: [Brick], in volume: Volume,
        until deadline: ContinuousClock.Instant, _ core: any VolumeCore
    ) async {
        if subject?.brick != brick || subject?.startRequests != volume.head.startRequests {
            (walks, subject) = ([:], (brick, volume.head.startRequests))
        }
        state = .unfinished
        guard case .disperse(let count, let redundancy) = volume.topology.layout, !sources.isEmpty
        else { return }
        // A source can be outdated, but one of this many has each file that the sources can read.
        let needed = max(1, sources.count - (count - redundancy) + 1)
        let begun = sources.filter { walks[$0.id] != nil } + sources.filter { walks[$0.id] == nil }
        for source in begun.prefix(needed) {
            do {
                guard try await walk(source, for: brick, volume, until: deadline, core) else {
                    return
                }
            } catch {
                // An older node cannot compare names, and its upgrade waits for this heal.
                guard error.code == .conflict else { return }
            }
        }
        state = .complete
    }

    /// Returns true if the walk has finished.
    private mutating func walk(
        _ source: Brick, for brick: Brick, _ volume: Volume,
        until deadline: ContinuousClock.Instant, _ core: any VolumeCore
    ) async throws(GD2Error) -> Bool {
        var walk = walks[source.id] ?? Walk()
        while let cursor = walk.cursor {
            let page = try await Self.ask(NameCalls.page, cursor, source, volume, core)
            let missing = try await Self.missing(page.paths, brick, source, volume, core)
            if let path = missing {
                state = .missing(path: path, source: source)
                walk.needsAnotherPass = true
            } else if page.next == nil, walk.needsAnotherPass {
                walk = Walk()
            } else {
                walk.cursor = page.next
            }
            walks[source.id] = walk
            guard missing == nil, ContinuousClock.now < deadline else { break }
        }
        return walk.cursor == nil
    }

    /// A client's change reaches the bricks at different times, so both are read again.
    private static func missing(
        _ paths: NameCalls.Paths, _ brick: Brick, _ source: Brick, _ volume: Volume,
        _ core: any VolumeCore
    ) async throws(GD2Error) -> String? {
        var absent = try await ask(NameCalls.absent, paths, brick, volume, core)
        guard !absent.isEmpty else { return nil }
        absent = try await ask(NameCalls.absent, absent, brick, volume, core)
        let deleted = try await ask(NameCalls.absent, absent, source, volume, core)
            .split(separator: 0)
        return absent.split(separator: 0).first { !deleted.contains($0) }
            .map { "/" + String(decoding: $0, as: UTF8.self) }
    }

    private static func ask<Input, Answer>(
        _ call: NodeQuery<NameCalls.Query<Input>, Answer>, _ input: Input, _ brick: Brick,
        _ volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) -> Answer {
        let wanted = CopyCalls.Bricks(
            volume: volume.id, indices: [brick.index], generation: volume.head.generation)
        let answers = await core.query(call, .init(brick: wanted, input: input), on: [brick.peer])
        guard let answer = try answers[brick.peer]?.get() else {
            throw GD2Error(.unavailable, "the node of \(core.name(of: brick)) is unreachable")
        }
        return answer
    }
}
