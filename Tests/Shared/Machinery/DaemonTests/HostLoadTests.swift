import Testing

@testable import Daemon

@Suite struct HostLoadTests {
    @Test(arguments: [
        ("0.20 0.18 0.12 1/80 11206\n", 1), ("21.07 9.10 3.44 23/512 4711\n", 23), ("", nil),
        ("0.20 0.18", nil), ("0.20 0.18 0.12 x/80 1", nil),
    ])
    func parsesTheRunnableCountFromLoadavg(text: String, runnable: Int?) {
        #expect(HostLoad.runnable(in: text) == runnable)
    }
}
