import Seeded
import Testing

@testable import GD2Client

@Suite struct HTTPResponseReaderTests {
    private static let ok = "HTTP/1.1 200 OK\r\n"
    private static let chunked = ok + "Transfer-Encoding: chunked\r\n\r\n"
    private static let hello = [
        ok + "Content-Length: 5\r\n\r\nhello",
        chunked + "2;x=y\r\nhe\r\n3\r\nllo\r\n0\r\n",
        "HTTP/1.1 100 Continue\r\n\r\n" + ok + "content-length:5 \r\n\r\nhello",
    ]

    private func read(_ bytes: [UInt8], by size: Int) throws -> HTTPResponseReader.Response {
        var rest = bytes[...]
        var reader = HTTPResponseReader(bodyBytes: 16) {
            defer { rest = rest.dropFirst(size) }
            return Array(rest.prefix(size))
        }
        return try reader.response()
    }

    @Test(arguments: hello + [ok + "\r\nhello"], [1, 7, 1_000])
    func bodyIsRead(text: String, size: Int) throws {
        let response = try read(Array(text.utf8), by: size)
        #expect(response.status == 200 && response.body == Array("hello".utf8))
    }

    @Test func noContentEndsAfterTheHeaders() throws {
        let text = "HTTP/1.1 204 No Content\r\nETag: \"a:b\"\r\netag: other\r\n\r\nmore"
        #expect(
            try read(Array(text.utf8), by: 3) == .init(status: 204, headers: ["etag": "\"a:b\""]))
    }

    @Test(arguments: hello) func partialResponseIsAnError(text: String) {
        for count in 0..<text.utf8.count {
            #expect(throws: HTTPResponseReader.Failure.truncated) {
                try read(Array(text.utf8.prefix(count)), by: 4)
            }
        }
    }

    @Test(arguments: [
        "SSH-2.0-OpenSSH\r\n", "HTTP/1.1 2000\r\n\r\n", ok + "name\r\n\r\n",
        ok + "Content-Length: -1\r\n\r\n", ok + "Transfer-Encoding: gzip\r\n\r\n",
        chunked + "1\r\nab\r\n", chunked + "ffffffffffffffffff\r\n",
    ])
    func invalidResponseIsRejected(text: String) {
        #expect(throws: HTTPResponseReader.Failure.malformed) { try read(Array(text.utf8), by: 9) }
    }

    @Test(arguments: [
        ok + "Content-Length: 17\r\n\r\n", chunked + "1\r\na\r\n10\r\n",
        ok + "\r\n" + String(repeating: "a", count: 17),
    ])
    func bodyIsLimited(text: String) {
        #expect(throws: HTTPResponseReader.Failure.tooLong) { try read(Array(text.utf8), by: 9) }
    }

    @Test(arguments: [1, 2, 3] as [UInt64])
    func sizeOfReadsDoesNotChangeTheResult(seed: UInt64) {
        var generator = SplitMix(seed: seed)
        for round in 0..<rounds(200, long: 20_000) {
            let bytes = generator.bend(Array(Self.hello[round % Self.hello.count].utf8))
            #expect((try? read(bytes, by: 1)) == (try? read(bytes, by: 1_000)), "round \(round)")
        }
    }
}
