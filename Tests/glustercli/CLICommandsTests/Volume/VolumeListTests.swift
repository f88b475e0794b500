import GD2Error
import Testing

@testable import CLICommands

@Suite struct VolumeListTests {
    @Test func missingHealthIsExplained() async {
        let failed = await VolumeList.health { throw GD2Error(.timedOut, "h2 timed out") }
        #expect(failed.warning?.hasSuffix("h2 timed out") == true)
        let succeeded = await VolumeList.health { [] }
        #expect(succeeded.warning == nil)
    }
}
