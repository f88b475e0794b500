import GD2Client
import GD2Error
import Testing

@Suite struct RoutePathTests {
    @Test func namesCannotLeadToAnotherRoute() throws {
        #expect(try RoutePath.peer("h1.example-2") == "/v1/peers/h1.example-2")
        for name in ["", "a/b", "a?b", "tokens", "pair", "..", "a b", "a%2Fb"] {
            #expect(throws: GD2Error.self) { try RoutePath.peer(name) }
        }
        #expect(try RoutePath.volume("gv0") == "/v1/volumes/gv0")
        for name in ["", "a/b", "a?b", "..", "gv0/start"] {
            #expect(throws: GD2Error.self) { try RoutePath.volume(name) }
            #expect(throws: GD2Error.self) { try RoutePath.job(name) }
        }
    }
}
