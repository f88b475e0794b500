import Testing

@testable import GD2Client

@Suite struct FailedUnitsTests {
    private static let restFailed = """
        ExecMainStatus=78
        Id=gd2-rest.service
        ActiveState=failed

        ExecMainStatus=0
        Id=gd2-store.service
        ActiveState=active

        """

    @Test func reportsAnInvalidConfiguration() {
        let failed = FailedUnits(of: Self.restFailed)
        #expect(failed.includesREST)
        #expect(
            failed.messages == [
                "gd2-rest.service has failed because its configuration is invalid; run gd2-rest "
                    + "--check-config, fix the errors, then run systemctl restart gd2-rest"
            ])
    }

    @Test func otherFailuresPointToTheJournal() {
        let text = "Id=gd2-store.service\nActiveState=failed\nExecMainStatus=1\n"
        let failed = FailedUnits(of: text)
        #expect(!failed.includesREST)
        #expect(
            failed.messages
                == ["gd2-store.service has failed; see journalctl -u gd2-store -n 20"])
    }

    @Test(arguments: [
        "", "System has not been booted with systemd as init system (PID 1). Can't operate.\n",
        "Id=gd2-rest.service\nActiveState=activating\nExecMainStatus=78\n",
    ])
    func nothingHasFailed(text: String) {
        #expect(FailedUnits(of: text).messages.isEmpty)
    }
}
