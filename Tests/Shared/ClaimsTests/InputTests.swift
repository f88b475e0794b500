import RESTAPI
import Seeded
import Testing

@testable import Claims

@Suite struct InputTests {
    private static let handles = ["gv0", "gv0/a/b", "volume:k-a:1-2", "directory:pool:k-a:0f"]

    @Test(arguments: handles) func handlesRoundTrip(text: String) {
        #expect(ClaimHandle(text)?.description == text)
    }

    @Test(arguments: [
        "", "/", "gv0/..", "gv0/a/../..", "gv0/\u{301}a/..", "../gv0", "gv0/a\0", "volume:a",
        "volume:a:b:c", "directory:pool:..:1", "directory:pool:a/b:1", "directory:pool:a:",
        "copy:pool:a:1", "h1:/gv0",
    ])
    func invalidHandlesAreRejected(text: String) { #expect(ClaimHandle(text) == nil) }

    @Test(arguments: 1...3 as ClosedRange<UInt64>) func noHandleLeavesItsVolume(seed: UInt64) {
        var random = SplitMix(seed: seed)
        for _ in 0..<rounds(1_000, long: 50_000) {
            let text = random.bend((Self.handles.randomElement(using: &random) ?? "").bytes).text
            guard let handle = ClaimHandle(text) else { continue }
            let names = handle.path.bytes.split(separator: UInt8(ascii: "/"))
            #expect(handle.volume.isPlainName && !names.contains("..".bytes[...]), "\(text)")
            #expect(ClaimHandle("\(handle)") == handle, "\(text)")
        }
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>) func mountPointsSurviveEscaping(seed: UInt64) {
        var random = SplitMix(seed: seed)
        let escapes: [Character: String] = [" ": "\\040", "\n": "\\012", "\\": "\\134"]
        for _ in 0..<rounds(300, long: 10_000) {
            let point =
                "/" + String((0..<8).compactMap { _ in "a- \n\\04é".randomElement(using: &random) })
            let escaped = point.map { escapes[$0] ?? "\($0)" }.joined()
            let line = "9 1 0:5 /d \(escaped) ro,nodev shared:2 - fuse.glusterfs h1:gv0 rw\n".bytes
            let expected = MountTable.Entry(
                device: "0:5", root: "/d", point: point, flags: ["ro", "nodev"],
                type: "fuse.glusterfs", source: "h1:gv0")
            #expect(MountTable(parsing: line)?.entries == [expected])
            _ = MountTable(parsing: random.bend(line))
        }
        #expect(MountTable(parsing: "9 1 0:5 / /m rw\n".bytes) == nil)
    }

    @Test func parametersAreReadAsTyped() throws {
        let parameters = try ClaimParameters([
            " Replica": "2 ", "arbiter": "1", "device-tags": "ssd, fast", "SNAPSHOTS": "Yes",
            "options": "a.b = off, c=1",
        ])
        #expect(parameters.bricksPerSet == 3 && parameters.volume.snapshot == true)
        #expect(parameters.volume.deviceTags == ["ssd", "fast"])
        #expect(parameters.volume.options == ["a.b": "off", "c": "1"])
    }

    @Test(arguments: [
        ["replicas": "3"], ["replica": "three"], ["pool": "a/b"], ["pool": "p", "replica": "3"],
        ["uid": "-1"], ["options": "a"], ["uid": "1", "UID": "2"],
    ])
    func invalidParametersAreRejected(typed: [String: String]) {
        #expect(throws: ClaimError.self) { try ClaimParameters(typed) }
    }

    @Test func mountOptionsCannotNameFilesOrIdentities() throws {
        let options = try MountOptions(["RO, acl", "log-level=INFO", "rw"])
        #expect(options.flags == ["ro"] && options.arguments == ["--acl", "--log-level=INFO"])
        for option in [
            "log-file=/etc/x", "client-pid=-5", "log-level=a b", "xlator-option=a", "ro=1",
        ] {
            #expect(throws: ClaimError.self) { try MountOptions([option]) }
        }
    }

    @Test func sizesStayWithinTheirRange() throws {
        #expect(try SizeRange(least: 1).choose() == 1 << 20)
        #expect(try SizeRange(least: 5, most: 7).choose() == 7)
        #expect(try SizeRange(least: 0).chooseForEmptyClaim() == 1 << 30)
        #expect(try SizeRange(least: 0, most: 9 << 20).chooseForEmptyClaim() == 9 << 20)
        #expect(throws: ClaimError.self) { try SizeRange(least: 1, most: 9).choose(atLeast: 10) }
        #expect(throws: ClaimError.self) { try SizeRange(least: .max).choose() }
    }

    @Test func tokensAreNeverSentInPlainText() {
        let api = RESTVolumes(endpoints: ["http://h1:24007"], tokenFile: "/token", caFile: "")
        #expect(api.problems().first?.contains("use https://") == true)
    }
}
