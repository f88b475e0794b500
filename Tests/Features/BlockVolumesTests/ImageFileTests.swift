import FeatureAPI
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureModel
@testable import FeatureNode

/// After a restore of the store, an image can exist without a record.
@Suite struct ImageFileTests {
    private func settle(
        _ goal: ImageFile.Goal, in directory: String, size: UInt64 = 1 << 20, type: String = "raw"
    ) throws {
        var request = BlockVolumeCreateReq(name: "db", size: size)
        request.blockType = type
        try ImageFile(volume: VolumeID(high: 0, low: 1), image: BlockImage(request), goal: goal)
            .settle(in: directory)
    }

    /// Runs `body` on a directory with an image that holds data, and checks that the data survives.
    private func withUsedImage(_ body: (String) throws -> Void) throws {
        try TemporaryFolder.with { directory in
            try settle(.present, in: directory)
            let file = open(directory + "/db", O_WRONLY)
            #expect(write(file, "data", 4) == 4)
            close(file)
            try body(directory)
            #expect(
                try Data(contentsOf: URL(filePath: directory + "/db")).starts(with: "data".utf8))
        }
    }

    @Test(arguments: [ImageFile.Goal.present, .noDraft])
    func creatingOrUndoingKeepsAnExistingImage(goal: ImageFile.Goal) throws {
        try withUsedImage { try settle(goal, in: $0) }
    }

    @Test(arguments: [(2 << 20, "raw"), (1 << 20, "ext4")] as [(UInt64, String)])
    func anotherSizeOrTypeIsRejected(size: UInt64, type: String) throws {
        try withUsedImage { directory in
            let error = #expect(throws: GD2Error.self) {
                try settle(.present, in: directory, size: size, type: type)
            }
            #expect(error?.message.hasSuffix("--size 1048576 --type raw") == true)
        }
    }
}
