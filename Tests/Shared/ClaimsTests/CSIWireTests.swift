import SwiftProtobuf
import Testing

@testable import CSIService
@testable import Claims

@Suite struct CSIWireTests {
    /// The bytes follow the field numbers in the specification's csi.proto.
    @Test func aCreateRequestIsDecodedAndItsSecretsAreIgnored() throws {
        let request = try CSICreateVolumeRequest(
            serializedBytes: [
                0x0a, 1, 0x61, 0x12, 2, 0x08, 7, 0x1a, 6, 0x12, 0, 0x1a, 2, 0x08, 3,
                0x2a, 6, 0x0a, 1, 0x6b, 0x12, 1, 0x76,
            ] as [UInt8])
        #expect(request.name == "a" && request.parameters.isEmpty)
        #expect(try SizeRange(request.capacityRange) == SizeRange(least: 7))
        #expect(try MountOptions(request.capabilities[0]).flags == ["ro"])
    }

    @Test func blockDevicesAreRejected() throws {
        let block = try CSIVolumeCapability(
            serializedBytes: [0x0a, 0, 0x1a, 2, 0x08, 1] as [UInt8])
        #expect(throws: ClaimError.self) { try MountOptions(block) }
    }

    @Test func aDeletionBetweenPagesSkipsNothing() throws {
        var request = CSIListRequest()
        request.maxEntries = 2
        request.startingToken = try request.page(of: ["a", "b", "c", "d"]) { $0 }.nextToken
        let second = try request.page(of: ["a", "c", "d"]) { $0 }
        #expect(second.items == ["c", "d"] && second.nextToken.isEmpty)
        request.startingToken = "2"
        #expect(throws: ClaimError.self) { try request.page(of: ["a"]) { $0 } }
    }

    @Test func aVolumeOfUnknownHealthIsAbnormal() {
        let claim = Claim(
            handle: .volume(name: "a", id: "1"), name: "a", phase: .ready, bytes: 1, servers: [])
        #expect(CSIVolumeResponse(claim, [:]).status.condition.abnormal)
    }
}
