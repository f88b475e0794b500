import Glibc
import Seeded
import StoreAPI
import TemporaryFolder
import Testing

/// The real programs iterate over dictionaries, whose order otherwise differs between runs.
private let isRepeatable = getenv("SWIFT_DETERMINISTIC_HASHING") != nil

@Suite(
    .enabled(
        if: isRepeatable, "needs SWIFT_DETERMINISTIC_HASHING=1, as make unit and make sim set it"))
struct SimulationTests {
    private func simulate(
        _ seed: UInt64, seconds: Int = 200, mutations: Set<Mutation> = [],
        isWithTheDead: Bool = false, locksFirst: Bool = false, isTraced: Bool = false
    ) throws -> World {
        try TemporaryFolder.with { directory in
            let world = try World(
                seed: seed, mutations: mutations, locksFirst: locksFirst, isTraced: isTraced,
                directory: directory)
            if isWithTheDead {
                world.runWithTheDead()
            } else {
                world.run(faulty: .seconds(seconds))
            }
            return world
        }
    }

    @Test(arguments: 1...rounds(1 as UInt64, long: 2), [false, true])
    func nothingIsLostOrLeftHalfDone(seed: UInt64, locksFirst: Bool) throws {
        let history = try simulate(seed, locksFirst: locksFirst).history
        #expect(history.violations == [], "make sim SEED=\(seed) LOCKS_FIRST=\(locksFirst ? 1 : 0)")
        #expect(history.committedCount > 0 && history.undoneCount > 0)
    }

    @Test func transactionsDoNotWaitForDeadNodes() throws {
        let history = try simulate(1, isWithTheDead: true).history
        #expect(history.violations == [], "make sim DEAD=1 SEED=1")
        #expect(history.leftCount > 0)
    }

    @Test func aSeedReplaysExactly() throws {
        let (one, other) = (try simulate(7, seconds: 40), try simulate(7, seconds: 40))
        #expect(one.scheduler.generator == other.scheduler.generator)
        #expect(
            one.store.changes.map { $0.puts.map(\.key) }
                == other.store.changes.map { $0.puts.map(\.key) })
    }

    /// Proves that the invariants are useful. Any change to the programs changes what each seed
    /// does, so this list has only mutations that many seeds detect.
    @Test(arguments: [
        (Mutation.noRivals, "mark"), (.leftForgotten, "mark"), (.unsyncedMarks, "mark"),
        (.noAdoption, "process"), (.blindWrites, "transaction"), (.processesIgnored, "from under"),
    ])
    func aMissingSafeguardIsNoticed(mutation: Mutation, sign: String) throws {
        let isNoticed = try (1...40).contains {
            try simulate($0, mutations: [mutation]).history.violations.first?.contains(sign) == true
        }
        #expect(isNoticed, "make sim SEED=1 ROUNDS=40 MUTATION=\(mutation)")
    }

    // MARK: Manual runs

    /// The arguments of `make sim SEED=n ROUNDS=m MUTATION=x`.
    private struct Spec {
        var seeds: Range<UInt64>
        /// Empty for no mutation.
        var mutation: String
        /// Simulate only long outages, one node at a time.
        var isWithTheDead: Bool
        /// Take locks first, as in a cluster that has older nodes.
        var locksFirst: Bool

        init?() {
            guard let first = Self.text("SIM_SEED").flatMap(UInt64.init) else { return nil }
            let rounds = Self.text("SIM_ROUNDS").flatMap(UInt64.init) ?? 1
            seeds = first..<first + max(1, rounds)
            mutation = Self.text("SIM_MUTATION") ?? ""
            isWithTheDead = Self.text("SIM_DEAD") == "1"
            locksFirst = Self.text("SIM_LOCKS_FIRST") == "1"
        }

        private static func text(_ name: String) -> String? {
            getenv(name).map { String(cString: $0) }
        }
    }

    private static let spec = Spec()

    @Test(.enabled(if: spec != nil, "make sim SEED=n asks for seeds"))
    func theSeedsThatAreAskedFor() throws {
        let spec = try #require(Self.spec)
        let mutations = Mutation.allCases.filter { "\($0)" == spec.mutation }
        try #require(spec.mutation.isEmpty || !mutations.isEmpty, "\(Mutation.allCases)")
        for seed in spec.seeds {
            let history = try simulate(
                seed, mutations: Set(mutations), isWithTheDead: spec.isWithTheDead,
                locksFirst: spec.locksFirst, isTraced: spec.seeds.count == 1
            ).history
            let violations = history.violations
            print(
                "seed \(seed): \(history.committedCount) transactions committed, "
                    + "\(history.undoneCount) undone, \(history.leftCount) steps left, "
                    + "\(history.steps) changes of members, "
                    + "\(history.answers) ports told, \(violations.count) violations")
            for violation in violations { print("  \(violation)") }
            #expect(violations.isEmpty, "make sim SEED=\(seed)")
        }
    }
}
