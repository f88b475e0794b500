import Glibc
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct TrashDirectoryTests {
    @Test(arguments: [("projects", true), (".glusterfs", true), ("bin", false)])
    func existingDirectoriesAreFound(name: String, exists: Bool) throws {
        try TemporaryFolder.with { directory in
            #expect(mkdir("\(directory)/projects", 0o755) == 0)
            #expect(BrickDetailHandlers.exists(name, in: directory) == exists)
            #expect(BrickDetailHandlers.exists("bin", in: directory + "/unmounted") == nil)
        }
    }

    @Test func onlyANewNameIsChecked() {
        let bin = ["features.trash-dir": "bin"]
        #expect(TrashDirectoryAdmission.newName(from: [:], to: bin) == "bin")
        #expect(TrashDirectoryAdmission.newName(from: bin, to: bin) == nil)
        #expect(
            TrashDirectoryAdmission.newName(from: [:], to: ["features.trash-dir": ".trashcan"])
                == nil)
    }
}
