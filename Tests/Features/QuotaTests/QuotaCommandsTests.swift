import FeatureAPI
import GD2Error
import Testing

@testable import FeatureCommands

struct QuotaCommandsTests {
    private func usage(limit: Bool) -> DirectoryUsage {
        var usage = DirectoryUsage(path: "/home\nx", gfid: "")
        (usage.size, usage.files, usage.directories) = (2 << 20, 20, 1)
        if limit {
            usage.sizeLimit = LimitState(limit: 4 << 20, softPercent: 50, preset: 80, used: 2 << 20)
            usage.objectLimit = LimitState(limit: 10, softPercent: nil, preset: 80, used: 21)
        }
        return usage
    }

    /// The columns come from print_quota_list_usage_output in cli-rpc-ops.c and its counterpart for
    /// object limits.
    @Test func listingsMatchGlusterOutput() {
        let path = "/home\\nx" + String(repeating: " ", count: 32)
        let sizes = LimitKind.size.text(of: [usage(limit: true)], "gv0").split(separator: "\n")
        #expect(sizes[1].count == 127)
        #expect(
            sizes[2] == path + "   4.0MB     50%(2.0MB)    2.0MB   2.0MB              No"
                + "                   No")
        let files = LimitKind.objects.text(of: [usage(limit: true)], "gv0").split(separator: "\n")
        #expect(
            files[2] == path + "        10       80%(8)         20         1           0"
                + "             Yes                  Yes")
        let none = LimitKind.size.text(of: [usage(limit: false)], "gv0").split(separator: "\n")
        #expect(none[2].contains("N/A          2.0MB       N/A"))
        #expect(LimitKind.size.text(of: [], "gv0") == "quota: No quota configured on volume gv0\n")
    }

    @Test(
        arguments: [
            ["limit-usage", "/a"], ["limit-objects", "/a", "many"], ["remove"], ["nonsense"],
            ["enable", "now"], ["alert-time"],
        ])
    func whatIsNotAnActionIsRefused(arguments: [String]) {
        #expect(throws: GD2Error.self) {
            try QuotaAction(arguments[0], Array(arguments.dropFirst()))
        }
    }

    @Test func onlyDisableNeedsConfirmation() throws {
        #expect(try QuotaAction("disable", []).removesAllLimits)
        #expect(try !QuotaAction("remove", ["/a"]).removesAllLimits)
        #expect(try !QuotaAction("enable", []).removesAllLimits)
    }
}
