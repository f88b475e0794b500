import Testing

@testable import StoreMirror

@Suite struct AppliedViewTests {
    private func view(number: UInt64, revision: Int64) -> MirrorView {
        var view = MirrorView(revision: revision)
        view.number = number
        return view
    }

    @Test func aChangeCountsOnlyOnceItIsRecorded() {
        let applied = AppliedView()
        let (first, second) = (view(number: 1, revision: 10), view(number: 2, revision: 12))
        #expect(applied.summary(of: first).last == "applied-revision 0")
        applied.record(first)
        #expect(applied.summary(of: second).last == "applied-revision 10")
        applied.record(second)
        #expect(applied.summary(of: second).last == "applied-revision 12")
    }

    @Test func aRevisionWithoutChangesCountsImmediately() {
        let applied = AppliedView()
        applied.record(view(number: 1, revision: 10))
        #expect(applied.summary(of: view(number: 1, revision: 15)).last == "applied-revision 15")
    }
}
