import GD2Error
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct GroupFileTests {
    @Test(arguments: [
        "# vm\r\na=1\nuser.b=x y\n", "# vm\r\na=1\r\nuser.b=x y\r\n", "a=1\ruser.b=x y\r",
        "\u{feff}# vm\na=1\nuser.b=x y", "a = 1\t\n \nuser.b=x y  \n",
    ])
    func lineEndingsAndWhitespaceDoNotChangeOptions(text: String) throws {
        let options = try GroupFile.options(in: text, "f").map { "\($0.name)=\($0.onValue)" }
        #expect(options == ["a=1", "user.b=x y"])
    }

    @Test func errorsCountCRLFLines() {
        let error = #expect(throws: GD2Error.self) {
            try GroupFile.options(in: "a=1\r\n\r\nb\r\n", "f")
        }
        #expect(error?.message.hasPrefix("f:3: ") == true)
    }
}
