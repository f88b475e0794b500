import CLIClient
import CLICommands
import GD2Error
import GlusterModel
import Testing

@Suite struct CreateArgumentsTests {
    static func arguments(_ layout: String, bricks: Int) -> [String] {
        layout.split(separator: " ").map(String.init) + (0..<bricks).map { "h\($0):/b" }
    }

    @Test(arguments: [
        ("", 2, SubvolumeLayout.distribute),
        ("replica 3", 6, .replicate(copies: 3, arbiter: false)),
        ("replica 3 arbiter 1", 3, .replicate(copies: 2, arbiter: true)),
        ("replica 2 arbiter 1 transport tcp", 3, .replicate(copies: 2, arbiter: true)),
        ("disperse 6", 6, .disperse(bricks: 6, redundancy: 2)),
        ("disperse 5 redundancy 2", 5, .disperse(bricks: 5, redundancy: 2)),
        ("disperse-data 4 redundancy 2", 12, .disperse(bricks: 6, redundancy: 2)),
        // Omitted counts are derived from the number of bricks.
        ("disperse", 6, .disperse(bricks: 6, redundancy: 2)),
        ("redundancy 1", 3, .disperse(bricks: 3, redundancy: 1)),
        ("disperse-data 4", 6, .disperse(bricks: 6, redundancy: 2)),
        ("replica 16", 16, .replicate(copies: 16, arbiter: false)),
        ("disperse 31", 31, .disperse(bricks: 31, redundancy: 15)),
    ])
    func parsesLayoutsInGlusterSyntax(layout: String, bricks: Int, expected: SubvolumeLayout)
        throws
    {
        let argv = try CreateArguments(Self.arguments(layout, bricks: bricks) + ["force"])
        #expect(argv.layout == expected)
        #expect(argv.bricks.count == bricks)
        #expect(argv.force)
    }

    @Test(arguments: [
        ("", 0), ("replica 3", 4), ("replica x", 2), ("replica 2 replica 2", 2), ("replica 1", 1),
        ("arbiter 1", 3), ("thin-arbiter 1", 3), ("replica 3 thin-arbiter 1", 4),
        ("replica 2 thin-arbiter 2", 4), ("replica 2 thin-arbiter 1", 4),
        ("replica 4 arbiter 1", 4), ("replica 2 disperse 3", 6),
        ("disperse 4 redundancy 2", 4), ("redundancy 2", 4), ("transport rdma", 1),
        ("disperse-data 9223372036854775807", 1), ("force", 2),
    ])
    func impossibleLayoutsAreInvalid(layout: String, bricks: Int) {
        let error = #expect(throws: GD2Error.self) {
            try CreateArguments(Self.arguments(layout, bricks: bricks))
        }
        #expect(error?.code == .invalid)
    }

    @Test(arguments: [
        ("", 0, "list each brick as HOST:/PATH"), ("replica 3", 2, "specify 3"),
        ("replica 3", 4, "specify 3 or 6"),
        ("replica 17", 17, "between 2 and 16"), ("replica 1", 2, "omit \"replica\""),
        ("replica 2 thin-arbiter 1", 4, "(excluding the thin arbiter) into sets"),
        ("disperse 2", 2, "3 to 31 bricks"), ("disperse 3 redundancy 2", 3, "must be 1"),
        // GlusterFS supports up to 16 data bricks. glusterd allows more, but no client can mount
        // such a volume.
        ("disperse 18 redundancy 1", 18, "must be 2 to 8"), ("disperse 40", 40, "3 to 31"),
        ("disperse 6 disperse-data 4 redundancy 1", 6, "omit one of the three"),
        ("stripe 2", 2, "no longer supports stripe"),
    ])
    func errorNamesAPossibleLayout(layout: String, bricks: Int, hint: String) {
        let error = #expect(throws: GD2Error.self) {
            try CreateArguments(Self.arguments(layout, bricks: bricks))
        }
        #expect(error?.message.contains(hint) == true, "\(error?.message ?? "")")
    }

    @Test func thinArbiterComesLast() throws {
        let arguments = try CreateArguments(
            Self.arguments("replica 2 thin-arbiter 1", bricks: 5) + ["force"])
        #expect(arguments.layout == .replicate(copies: 2, arbiter: false))
        #expect(arguments.bricks.count == 4)
        #expect(arguments.thinArbiter?.host == "h4")
    }

    @Test func ipv6AddressesNeedBrackets() throws {
        #expect(try BrickSpec(validating: "[2001:db8::1]:/b/").host == "2001:db8::1")
        #expect(try BrickSpec(validating: "h:/b//c/").path.description == "/b/c")
        for text in ["2001:db8::1:/b", ":/b", "h", "h:b", "h:/", "h:/a/../b"] {
            #expect(throws: GD2Error.self) { try BrickSpec(validating: text) }
        }
    }

    @Test func everyErrorCodeHasAnExitStatus() {
        let expected: [ErrorCode: Int32] = [
            .invalid: 2, .unauthenticated: 4, .notAllowed: 4, .notFound: 5, .conflict: 6,
            .dependency: 6, .preconditionFailed: 6, .unavailable: 7, .timedOut: 7,
            .tooManyRequests: 7, .tooLarge: 1, .internal: 1,
        ]
        for code in ErrorCode.allCases { #expect(ExitStatus(code).rawValue == expected[code]) }
    }
}
