import GlusterModel
import HTTPTypes
import RESTAPI
import Testing

@testable import RESTControl

/// Brick changes that the volume's layout does not allow. The error names the cause.
@Suite struct LayoutRefusalTests {
    private static let three = SubvolumeLayout.replicate(copies: 3, arbiter: false)
    private static let arbiter = SubvolumeLayout.replicate(copies: 2, arbiter: true)

    private static func bricks(_ hosts: String..., path: String = "/bricks/new") -> String {
        let list = hosts.map { #"{"peerid":"\#($0)","path":"\#(path)"}"# }
        return #""bricks":[\#(list.joined(separator: ","))]"#
    }

    private static func replacement(on host: String, at path: String) -> String {
        #""src-peerid":"n9","src-brickpath":"/bricks/gv0","force":true,"#
            + #""dst-peerid":"\#(host)","dst-brickpath":"\#(path)""#
    }

    private static let removed = bricks("n7", path: "/bricks/gv0")

    private static let cases: [(SubvolumeLayout, String, String, String)] = [
        (three, "expand", bricks("n10") + #","replica":17"#, "at most 16"),
        (three, "expand", bricks("n10") + #","replica":3,"arbiter":1"#, "two data bricks"),
        (three, "expand", bricks("n10", "n1") + #","replica":4"#, "expected 1 in total, got 2"),
        (three, "expand", bricks("n7") + #","replica":4"#, "several bricks on the same node"),
        (arbiter, "expand", bricks("n10") + #","replica":4"#, "volume that has arbiters"),
        (three, "shrink", removed + #","replica":1"#, "listed 1 brick from replica set 1"),
        (three, "replacebrick", replacement(on: "n9", at: "/bricks/gv0"), "new brick are both"),
        (three, "replacebrick", replacement(on: "n7", at: "/bricks/gv0/a"), "overlaps"),
    ]

    @Test(arguments: cases)
    func theErrorNamesTheCause(
        layout: SubvolumeLayout, route: String, fields: String, cause: String
    ) async throws {
        try await SetOfThree.with(layout: layout) { rest in
            let answer = try await rest.send(.post, "/v1/volumes/gv0/\(route)", body: "{\(fields)}")
            let message = try answer.error().errors[0].message
            #expect(answer.status == 400 && message.contains(cause), "\(message)")
            #expect(try await SetOfThree.head(rest).0.generation == 1)
        }
    }
}
