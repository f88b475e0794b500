import Formats

/// The password hash that NTLM needs: MD4 of the password in UTF-16LE ([MS-NLMP] 3.3.1).
enum NTHash {
    static func hexadecimal(of password: String) -> String {
        md4(password.utf16.flatMap { bytes(of: $0) }).hexadecimal.uppercased()
    }

    /// RFC 1320, section 3. OpenSSL 3 and swift-crypto no longer offer it.
    static func md4(_ message: [UInt8]) -> [UInt8] {
        let padding = [UInt8](repeating: 0, count: (119 - message.count % 64) % 64)
        let padded = message + [0x80] + padding + bytes(of: UInt64(message.count) * 8)
        let shifts: [[UInt32]] = [[3, 7, 11, 19], [3, 5, 9, 13], [3, 9, 11, 15]]
        let lastOrder = [0, 8, 4, 12, 2, 10, 6, 14, 1, 9, 5, 13, 3, 11, 7, 15]
        var state: [UInt32] = [0x6745_2301, 0xefcd_ab89, 0x98ba_dcfe, 0x1032_5476]
        for start in stride(from: 0, to: padded.count, by: 64) {
            func input(_ index: Int) -> UInt32 {
                padded[(start + 4 * index)...].prefix(4).reversed().reduce(0) {
                    $0 << 8 | UInt32($1)
                }
            }
            var (a, b, c, d) = (state[0], state[1], state[2], state[3])
            for step in 0..<48 {
                let index = step % 16
                switch step / 16 {
                case 0: a &+= (b & c | ~b & d) &+ input(index)
                case 1:
                    let majority: UInt32 = b & c | b & d | c & d
                    a &+= majority &+ input(index / 4 + index % 4 * 4) &+ 0x5a82_7999
                default: a &+= (b ^ c ^ d) &+ input(lastOrder[index]) &+ 0x6ed9_eba1
                }
                let shift = shifts[step / 16][step % 4]
                (a, b, c, d) = (d, a << shift | a >> (32 - shift), b, c)
            }
            state = zip(state, [a, b, c, d]).map { $0 &+ $1 }
        }
        return state.flatMap { bytes(of: $0) }
    }

    private static func bytes(of value: some FixedWidthInteger) -> [UInt8] {
        withUnsafeBytes(of: value.littleEndian) { Array($0) }
    }
}
