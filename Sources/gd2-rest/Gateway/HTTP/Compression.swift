import CZlib
import EventLoops
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore

/// Compresses long responses with gzip for clients that accept it (RFC 9110, section 12.5.3).
enum Compression {
    /// Streamed JSON lists are buffered and compressed. Event streams are left unchanged.
    static func applied(to response: Response, for request: Request) async throws -> Response {
        let isJSON = response.headers[.contentType] == Response.jsonType
        guard response.body.contentLength.map({ $0 >= Limits.compressedFromBytes }) ?? isJSON else {
            return response
        }
        var response = response
        response.headers[.vary] = "Accept-Encoding"
        // glustercli 0.1.0 sends no User-Agent. It accepts gzip, but fails if that saves over 96%.
        guard request.headers.contains(.userAgent),
            acceptsGzip(request.headers[.acceptEncoding] ?? "")
        else { return response }
        let collector = BodyCollector()
        try await response.body.write(collector)
        let plain = Array(buffer: collector.collected)
        guard let packed = await offEventLoops({ gzip(plain) }) else { return response }
        response.body = ResponseBody(byteBuffer: ByteBuffer(bytes: packed))
        response.headers[.contentLength] = "\(packed.count)"
        response.headers[.contentEncoding] = "gzip"
        return response
    }

    private static func acceptsGzip(_ header: String) -> Bool {
        header.lowercased().filter { !$0.isWhitespace }.split(separator: ",").contains { coding in
            coding == "gzip"
                || coding.hasPrefix("gzip;q=") && Double(coding.dropFirst("gzip;q=".count)) ?? 0 > 0
        }
    }

    /// Returns nil if the result would not be shorter, or if zlib runs out of memory.
    private static func gzip(_ bytes: [UInt8]) -> [UInt8]? {
        guard let size = UInt32(exactly: bytes.count) else { return nil }
        var output = [UInt8](repeating: 0, count: bytes.count)
        let count = gd2_gzip(bytes, size, &output, size)
        return count == 0 ? nil : Array(output.prefix(Int(count)))
    }
}

/// Buffers the body of a response.
final class BodyCollector: ResponseBodyWriter {
    private(set) var collected = ByteBuffer()

    func write(_ buffer: ByteBuffer) async throws { collected.writeImmutableBuffer(buffer) }

    func finish(_ trailers: HTTPFields?) async throws {}
}
