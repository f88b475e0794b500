import RESTAPI
import Testing

@testable import CLICommands

@Suite struct CATextTests {
    @Test func rotationShowsItsPhaseAndWhatItWaitsFor() {
        let authority = AuthorityInfo(use: "nodes", fingerprint: "ab12", expires: 0, signs: true)
        let pending = AuthorityLackInfo(peerID: "p3", name: "h3", message: "it does not answer")
        let rotation = CARotationInfo(phase: "issuing", began: 60, ended: nil, lacking: [pending])
        #expect(
            CAText.show(AuthoritiesInfo(authorities: [authority], exchange: rotation)) == """
                USE    SHA-256  VALID UNTIL           SIGNS
                nodes  ab12     1970-01-01T00:00:00Z  yes
                Rotation: started at 1970-01-01T00:01:00Z, phase 2 of 3: issuing node \
                certificates from the new CAs
                Waiting for: h3: it does not answer

                """)
    }

    @Test func completedRotationShowsItsFinishTime() {
        let rotation = CARotationInfo(phase: "done", began: 0, ended: 60, lacking: [])
        #expect(CAText.progress(rotation) == "completed at 1970-01-01T00:01:00Z")
    }
}
