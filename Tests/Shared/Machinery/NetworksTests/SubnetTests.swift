import Networks
import Seeded
import Testing

@Suite struct SubnetTests {
    @Test(arguments: [
        ("10.0.1.0/24", "10.0.1.0/24"), ("10.0.1.7/24", "10.0.1.0/24"),
        (" 10.0.1.0 / 24\r", "10.0.1.0/24"), ("10.0.1.0/255.255.254.0", "10.0.0.0/23"),
        ("10.0.1.7", "10.0.1.7/32"), ("0.0.0.0/0", "0.0.0.0/0"),
        ("FD00:1::/64", "fd00:1::/64"), ("::ffff:10.0.1.7", "10.0.1.7/32"),
    ])
    func parsesCommonNotations(text: String, subnet: String) throws {
        #expect(try Subnet(text).description == subnet)
    }

    @Test(arguments: [
        "", "10.0.1.0/", "10.0.1.0/33", "10.0.1.0/-1", "10.0.1.0/255.0.255.0", "10.0.1/24",
        "10.0.1.0/24/1", "fd00::/129", "fd00::/255.0.0.0", "office", "10.0.1.0/9999999999999999999",
    ])
    func errorNamesTheInvalidSubnet(text: String) {
        let fault = #expect(throws: Subnet.Fault.self) { try Subnet(text) }
        #expect(fault?.description.contains("invalid subnet \"\(text)\"") == true)
    }

    @Test(arguments: [1, 2, 3] as [UInt64])
    func containsAddressesWithTheSamePrefix(seed: UInt64) throws {
        var generator = SplitMix(seed: seed)
        for _ in 0..<300 {
            let count = Bool.random(using: &generator) ? 4 : 16
            let bytes = (0..<count).map { _ in UInt8.random(in: 0...255, using: &generator) }
            let address = try #require(IPAddress(bytes: bytes))
            let length = Int.random(in: 0...count * 8, using: &generator)
            let subnet = try Subnet("\(address)/\(length)")
            #expect(try Subnet(subnet.description) == subnet)
            #expect(subnet.contains(address))
            let place = Int.random(in: 0..<count * 8, using: &generator)
            var other = bytes
            other[place / 8] ^= 0x80 >> UInt8(place % 8)
            #expect(subnet.contains(try #require(IPAddress(bytes: other))) == (place >= length))
        }
    }
}
