import RESTAPI
import Testing

@testable import Feature

@Suite struct ReconcilerStateTests {
    private func info(_ state: ReconcilerState, at seconds: Int) -> TaskInfo {
        var info = TaskInfo(name: "", program: "", summary: "", deadlineSeconds: 60)
        state.fill(&info, at: .seconds(seconds))
        return info
    }

    @Test func slowRunsAreLimitedButStuckRunsDoNotCount() {
        var state = ReconcilerState(deadline: .seconds(60), concurrency: 1)
        for number in 0..<ReconcilerState.runsMax {
            #expect(state.hasCapacity(at: .seconds(number)))
            _ = state.start("\(number)", at: .seconds(number), isRequested: false)
            #expect(!state.hasCapacity(at: .seconds(number)))
        }
        #expect(!state.hasCapacity(at: .seconds(60)))
        #expect(state.hasCapacity(at: .seconds(61)))
        #expect(info(state, at: 100).message?.hasSuffix("; and 13 more") == true)
    }

    @Test func aRequestDuringARunRepeatsItOnce() {
        var state = ReconcilerState(deadline: .seconds(60), concurrency: 1)
        let starts = [false, true, true].map { state.start("a", at: .zero, isRequested: $0) }
        #expect(starts == [true, false, false])
        let first = state.finish("a", error: "no disk", at: .seconds(1), ms: 0)
        #expect(first.repeats && first.isNewError && info(state, at: 1).isRunning)
        let second = state.finish("a", error: "no disk", at: .seconds(3), ms: 0)
        #expect(!second.repeats && !second.isNewError)
        #expect(info(state, at: 3).durationMs == 2_000 && !info(state, at: 3).isRunning)
    }

    @Test func aRunThatTimedOutStaysStuckUntilOneSucceeds() {
        var state = ReconcilerState(deadline: .seconds(60), concurrency: 1)
        _ = state.start("", at: .zero, isRequested: false)
        _ = state.finish("", error: "lvs timed out", at: .seconds(600), ms: 0)
        _ = state.start("", at: .seconds(630), isRequested: false)
        #expect(info(state, at: 631).state == .stuck)
        #expect(info(state, at: 631).message == "lvs timed out")
        _ = state.finish("", error: nil, at: .seconds(632), ms: 0)
        #expect(info(state, at: 633).state == .ok)
    }
}
