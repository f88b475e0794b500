import Testing

@testable import StoreService

@Suite struct LocalProgramsTests {
    private let began = ContinuousClock.now

    private func unreachable(_ programs: LocalPrograms, after seconds: Int) -> [String] {
        programs.unreachable(at: began + .seconds(seconds))
    }

    @Test func programsGetAStartupGracePeriod() {
        let programs = LocalPrograms(isWitness: false, began: began)
        #expect(unreachable(programs, after: 9).isEmpty)
        #expect(unreachable(programs, after: 10) == ["gd2-brickd", "gd2-pmap", "gd2-rest"])
    }

    @Test func programIsUnreachableAfterItsLastWatchCloses() {
        let programs = LocalPrograms(isWitness: false, began: began)
        for program in ["gd2-brickd", "gd2-pmap", "gd2-rest"] {
            programs.count(program, 1, at: began)
        }
        programs.count("gd2-rest", 1, at: began + .seconds(20))
        programs.count("gd2-rest", -1, at: began + .seconds(30))
        programs.count("gd2-pmap", -1, at: began + .seconds(40))
        #expect(unreachable(programs, after: 49).isEmpty)
        #expect(unreachable(programs, after: 50) == ["gd2-pmap"])
        programs.count("gd2-pmap", 1, at: began + .seconds(60))
        #expect(unreachable(programs, after: 900).isEmpty)
    }

    @Test func witnessNeedsNoOtherPrograms() {
        #expect(unreachable(LocalPrograms(isWitness: true, began: began), after: 100).isEmpty)
    }
}
