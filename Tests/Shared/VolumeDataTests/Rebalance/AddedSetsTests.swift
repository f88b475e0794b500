import Testing

@testable import RESTControl
@testable import VolumeData

@Suite struct AddedSetsTests {
    private func ready(_ roots: (hasRange: Bool?, mode: UInt32)...) -> Set<Int> {
        let roots = roots.map { BrickRoot(hasRange: $0.hasRange, modeAndOwner: [$0.mode]) }
        return AddedSets.ready(
            [[0, 1], [2, 3]], Dictionary(uniqueKeysWithValues: zip(0..., roots)))
    }

    @Test func anAddedSetGetsALayoutOnceItHasTheRightMode() {
        #expect(ready((true, 7), (true, 7), (nil, 7), (nil, 7)) == [2, 3])
        #expect(ready((true, 7), (true, 7), (false, 7), (nil, 7)) == [3])
        #expect(ready((true, 7), (true, 7), (nil, 7), (nil, 5)) == [])
    }

    @Test func uncertainSetsAreSkipped() {
        #expect(ready((true, 7), (true, 7), (nil, 7)) == [])
        #expect(ready((true, 7), (true, 5), (nil, 7), (nil, 7)) == [])
        #expect(ready((true, 7), (nil, 7), (true, 7), (nil, 7)) == [])
        #expect(ready((nil, 7), (nil, 7), (nil, 7), (nil, 7)) == [])
    }
}
