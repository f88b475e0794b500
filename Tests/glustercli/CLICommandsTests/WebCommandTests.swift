import Testing

@testable import CLICommands

@Suite struct WebCommandTests {
    @Test(arguments: [
        ("H1.example.org ", "h1.example.org:24007"), ("https://h1:8443/", "h1:8443"),
        ("fd00::1", "[fd00::1]:24007"), ("http://[::1]:80", "[::1]:80"), ("", nil),
        ("h1:99999", nil), ("h1/ui", nil), ("ann@h1", nil),
    ])
    func hostIsAcceptedAsPeopleTypeIt(text: String, authority: String?) {
        #expect((try? WebCommand.authority(text)) == authority)
    }
}
