import Testing

@testable import CLIClient

@Suite struct PlainHTTPTests {
    @Test(arguments: ["http://h1:24007", "http://127.example.net", "http://[fd00::1]:24007"])
    func otherHostsGetAWarning(endpoint: String) {
        #expect(PlainHTTP.isExposed(endpoint))
    }

    @Test(arguments: [
        "https://h1", "unix:/a", "http://localhost/", "http://127.0.0.1:24007", "http://[::1]:1",
    ])
    func encryptedAndLocalEndpointsGetNone(endpoint: String) {
        #expect(!PlainHTTP.isExposed(endpoint))
    }
}
