import RESTAPI
import Testing

@testable import CLICommands

@Suite struct DoctorTextTests {
    @Test func findingsHaveCauseAndCommand() {
        let findings = [
            FindingInfo(
                code: "PEER_SILENT", severity: "error", kind: "node", name: "h3",
                why: "it does not answer since 12 s", next: "look at the node",
                command: "glustercli peer status"),
            FindingInfo(
                code: "SNAPSHOT_OLD", severity: "warning", kind: "cluster", name: nil,
                why: "the newest snapshot of the store is 50 h old", next: "take one now",
                command: "glustercli cluster snapshot create"),
        ]
        #expect(
            DoctorText.text(DoctorInfo(node: "h1", checks: 47, findings: findings)) == """
                error PEER_SILENT node h3: it does not answer since 12 s
                    look at the node: glustercli peer status
                warning SNAPSHOT_OLD cluster: the newest snapshot of the store is 50 h old
                    take one now: glustercli cluster snapshot create
                1 error and 1 warning (47 checks, as seen by h1)

                """)
    }

    @Test func aNoteIsShownButIsNotAProblem() {
        var found = DoctorInfo(node: "h1", checks: 47, findings: [])
        found.notes = [
            FindingInfo(
                code: "OLD_DEFAULTS", severity: "note", kind: "cluster", name: nil,
                why: "gv0 is slow", next: "run", command: "glustercli volume set gv0 a 1")
        ]
        #expect(
            DoctorText.text(found) == """
                note OLD_DEFAULTS cluster: gv0 is slow
                    run: glustercli volume set gv0 a 1
                no problems found (47 checks, as seen by h1)

                """)
    }

    @Test func consequencesAreListedBelowTheirCauseAndCountedSeparately() {
        var consequence = FindingInfo(
            code: "BRICK_UNKNOWN", severity: "warning", kind: "volume", name: "gv0",
            why: "1 brick is in an unknown state", next: "unused", command: "unused")
        consequence.cause = "PEER_SILENT node h3"
        let cause = FindingInfo(
            code: "PEER_SILENT", severity: "error", kind: "node", name: "h3",
            why: "h3 is unreachable", next: "check the node", command: "glustercli peer status")
        #expect(
            DoctorText.text(DoctorInfo(node: "h1", checks: 9, findings: [consequence, cause]))
                == """
                error PEER_SILENT node h3: h3 is unreachable
                    check the node: glustercli peer status
                    as a result:
                      warning BRICK_UNKNOWN volume gv0: 1 brick is in an unknown state
                1 error and 0 warnings, plus 1 resulting problem (9 checks, as seen by h1)

                """)
    }

    @Test func checksAreCountedWithoutFindings() {
        #expect(
            DoctorText.text(DoctorInfo(node: "h1", checks: 47, findings: []))
                == "no problems found (47 checks, as seen by h1)\n")
    }
}
