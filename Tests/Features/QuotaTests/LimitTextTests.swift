import FeatureAPI
import GD2Error
import Testing

@testable import FeatureControl

struct LimitTextTests {
    @Test(
        arguments: [
            ("10GB", 10 << 30), ("10 gb", 10 << 30), ("1.5TB", 3 << 39), ("512", 512),
            ("4MiB", 4 << 20), ("4M\r\n", 4 << 20), ("7b", 7), ("1PB", 1 << 50),
            ("", nil), ("GB", nil), ("0", nil), ("-1GB", nil), ("10XB", nil), ("99999PB", nil),
            ("1e5", nil), ("nan", nil),
        ] as [(String, Int64?)])
    func sizes(text: String, bytes: Int64?) {
        #expect((try? LimitText.size(text)) == bytes)
    }

    @Test(
        arguments: [
            ("/", "/"), ("/a//b/", "/a/b"), ("/a b", "/a b"), ("a", nil), ("", nil),
            ("/../etc", nil), ("/a/./b", nil), ("/" + String(repeating: "a", count: 5_000), nil),
        ] as [(String, String?)])
    func paths(text: String, path: String?) {
        #expect((try? LimitText.path(text)) == path)
    }

    @Test(
        arguments: [("80%", 80), ("80", 80), ("75.5 %", 75), ("101%", nil), ("x", nil)]
            as [(String, Int?)])
    func percents(text: String, percent: Int?) {
        #expect((try? LimitText.percent(text)) == percent)
    }

    @Test(
        arguments: [
            (79, false, false), (80, false, false), (81, true, false), (100, true, true),
            (120, true, true),
        ])
    func limitThresholdsMatchGluster(used: Int64, soft: Bool, hard: Bool) {
        let state = LimitState(limit: 100, softPercent: nil, preset: 80, used: used)
        #expect(state.isSoftExceeded == soft && state.isExceeded == hard)
        #expect(state.available == max(0, 100 - used))
    }
}
