import FeatureAPI
import RESTAPI
import Testing

@testable import FeatureCommands

@Suite struct ImportTextTests {
    private let node = {
        var node = ImportNode(peerID: "1", node: "h1")
        node.glusterdID = "2"
        return node
    }()

    @Test func volumesAreListedBeforeFindings() {
        var volume = ImportVolume(name: "gv0")
        volume.bricks = 3
        volume.layout = "replica 3"
        volume.state = "started"
        let finding = FindingInfo(
            code: "QUOTA_ON", severity: "error", kind: "volume", name: "gv0", why: "it has quota",
            next: "turn it off", command: "x")
        let check = ImportCheck(nodes: [node], volumes: [volume], findings: [finding])
        #expect(
            ImportText.text(check) == """
                VOLUME  LAYOUT     BRICKS  STATE    OPTIONS  READY
                gv0     replica 3  3       started  0        no

                error QUOTA_ON volume gv0: it has quota
                    turn it off: x
                1 error and 0 warnings; 0 of 1 volume can be imported (1 node checked)

                """)
    }

    @Test func reportsNothingToImportWithoutGlusterd() {
        let check = ImportCheck(nodes: [], volumes: [], findings: [])
        #expect(ImportText.text(check).hasPrefix("nothing to import"))
    }
}
