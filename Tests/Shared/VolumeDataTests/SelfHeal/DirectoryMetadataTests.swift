import Testing

@testable import RESTControl
@testable import VolumeData

@Suite struct DirectoryMetadataTests {
    /// Each tuple is a brick's version, timestamps and mode. Healing needs two identical bricks.
    private func repair(_ bricks: (UInt8, UInt8, UInt32)...) -> [Int: [UInt8]] {
        let all = bricks.enumerated().map { index, brick in
            let metadata = DirectoryMetadata(
                version: [brick.0], times: [brick.1], modeAndOwner: [brick.2], attributes: [:])
            return (index, metadata)
        }
        return DirectoryMetadata.repair(Dictionary(uniqueKeysWithValues: all), needed: 2)
    }

    @Test func theNewestTimestampsAreCopiedToOtherBricks() {
        #expect(repair((5, 1, 0o755), (4, 3, 0o755), (6, 2, 0o755)) == [0: [3], 2: [3]])
    }

    @Test func aBrickWithOtherMetadataIsLeftToTheHeal() {
        #expect(repair((4, 1, 0o755), (2, 2, 0o700), (6, 2, 0o755)) == [0: [2]])
    }

    @Test func aDirectoryThatCanHealIsLeftAlone() {
        #expect(repair((4, 1, 0o755), (6, 2, 0o755), (6, 2, 0o755)).isEmpty)
    }

    @Test func outdatedBricksCannotOutvoteANewerMode() {
        #expect(repair((4, 1, 0o755), (2, 2, 0o755), (6, 3, 0o700)).isEmpty)
    }
}
