import GlusterModel
import Membership
import Testing

@Suite struct FencingTests {
    private static func holder(_ number: UInt64, _ contact: Fencing.Contact) -> Fencing.Holder {
        Fencing.Holder(peer: PeerID(high: 1, low: number), name: "h\(number)", contact: contact)
    }

    private static let unreachable = Fencing.Contact.unreachable(seconds: 12, why: "timed out")

    private static func fences(_ numbers: [UInt64]) -> [PeerID: String] {
        Dictionary(uniqueKeysWithValues: numbers.map { (PeerID(high: 1, low: $0), "h\($0)") })
    }

    @Test func noNodeIsFencedWhenAllFollowTheStore() throws {
        let holders = [Self.holder(1, .follows), Self.holder(2, .follows)]
        let fencing = try Fencing(of: holders, fences: [:])
        #expect(fencing.fenced.isEmpty && fencing.following == holders)
    }

    @Test func anUnreachableNodeIsFencedOnRequest() throws {
        let holders = [Self.holder(2, Self.unreachable), Self.holder(1, .follows)]
        let fencing = try Fencing(of: holders, fences: Self.fences([2]))
        #expect(fencing.fenced.map(\.name) == ["h2"] && fencing.following.map(\.name) == ["h1"])
    }

    @Test(
        arguments: [
            // Every unreachable node must be listed.
            (
                [holder(1, .follows), holder(2, unreachable)], [],
                "h2 has been unreachable for 12 s (timed out)"
            ),
            ([holder(1, .follows), holder(2, unreachable)], [], "retry with --fence h2"),
            ([holder(2, unreachable), holder(3, unreachable)], [2], "retry with --fence h3"),
            ([holder(2, unreachable), holder(3, unreachable)], [], "--fence h2 --fence h3"),
            (
                [holder(2, .unreachable(seconds: nil, why: ""))], [],
                "h2 is unreachable; it has bricks"
            ),
            // A reachable node cannot be fenced, whatever its state.
            (
                [holder(1, .follows), holder(2, .follows)], [2],
                "h2 is reachable, and --fence applies only to unreachable nodes"
            ),
            (
                [holder(1, .hasNoStore)], [1],
                "h1 is reachable, and --fence applies only to unreachable nodes"
            ),
            // A node without bricks of the volume cannot be fenced either.
            ([holder(1, .follows)], [9], "h9 has no bricks of this volume"),
            // A reachable node that cannot reach the store would miss the change.
            ([holder(1, .follows), holder(2, .hasNoStore)], [], "h2 cannot reach the store"),
        ] as [([Fencing.Holder], [UInt64], String)])
    func rejectsMissingOrInvalidFences(holders: [Fencing.Holder], fences: [UInt64], says: String) {
        let refusal = #expect(throws: Fencing.Refusal.self) {
            try Fencing(of: holders, fences: Self.fences(fences))
        }
        #expect(refusal?.description.contains(says) == true, "\(refusal?.description ?? "")")
    }

    @Test func theErrorExplainsTheRiskAndBothRemedies() {
        let text = Fencing.Refusal.unfenced([Self.holder(3, Self.unreachable)]).description
        #expect(text.contains("could serve an outdated brick list"))
        #expect(text.contains("bring it back first, or") && text.contains("powering it off"))
        #expect(text.contains("no client can reach it"))
    }
}
