import Testing

@testable import Daemon

struct OwnProgramTests {
    @Test(arguments: ["/usr/lib/gd2/gd2-rest", "/usr/lib/gd2/gd2-rest (deleted)"])
    func namesTheInstalledFileBeforeAndAfterAnUpgrade(link: String) {
        #expect(OwnProgram.path(ofLink: link) == "/usr/lib/gd2/gd2-rest")
    }
}
