import FeatureAPI
import GD2Error
import GlusterModel
import Testing

@testable import FeatureControl

@Suite struct ClearLocksTests {
    @Test func attributeMatchesGlusterdFormat() throws {
        #expect(
            try ClearLocks.attribute(.init(path: "/", kind: .granted, type: .inode, only: "0,0-0"))
                == "glusterfs.clrlk.tinode.kgranted.0,0-0")
    }

    @Test(arguments: [
        (ClearLocksReq.LockType.posix, "0-1"), (.entry, "a b"), (.entry, "a/b"), (.entry, ""),
    ])
    func rejectsArgumentsThatBricksWouldMisparse(type: ClearLocksReq.LockType, only: String) {
        #expect(throws: GD2Error.self) {
            try ClearLocks.attribute(.init(path: "/", kind: .all, type: type, only: only))
        }
    }

    @Test func pathStaysInTheVolume() {
        #expect(VolumePath("//a b//c/")?.description == "/a b/c")
        for text in ["", "a", "/a/../..", "/a\0"] { #expect(VolumePath(text) == nil) }
    }
}
