import FoundationEssentials
import GD2Error
import Testing

@testable import StoreService

@Suite struct LeftoverDataTests {
    private func check(former: String = "[]", volumes: String = "{}") throws {
        try LeftoverData.checkNone(
            former: Data(former.utf8), glusterd: Data(#"{"volumes":\#(volumes)}"#.utf8))
    }

    @Test func acceptsOnlyNodesWithoutData() throws {
        try check()
        try check(volumes: #"{"gv0":{"version":0}}"#)
        #expect(throws: GD2Error.self) { try check(volumes: #"{"gv0":{"digest":"ab"}}"#) }
        #expect(throws: GD2Error.self) { try check(former: #"[{"name":"gv0"}]"#) }
        #expect(throws: (any Error).self) { try check(former: "") }
    }
}
