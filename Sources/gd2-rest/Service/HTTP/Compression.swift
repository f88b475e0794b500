import CZlib
import EventLoopTasks
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore

/// Long answers in gzip, for clients that accept it (RFC 9110, section 12.5.3).
enum Compression {
    /// A stream has no length, and stays as it is.
    static func applied(to response: Response, for request: Request) async throws -> Response {
        guard response.body.contentLength ?? 0 >= Limits.compressedFromBytes else {
            return response
        }
        var response = response
        response.headers[.vary] = "Accept-Encoding"
        // glustercli 0.1.0, which names no agent, accepts gzip but fails if that saves over 96 %.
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

    /// Nil: zlib has no memory.
    private static func gzip(_ bytes: [UInt8]) -> [UInt8]? {
        var (input, state) = (bytes, z_stream())
        // zlib keeps the address of its state.
        return withUnsafeMutablePointer(to: &state) { stream in
            // zlib.h, deflateInit2: 16 more window bits select gzip's header.
            let status = deflateInit2_(
                stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + 16, 8, Z_DEFAULT_STRATEGY,
                ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
            guard status == Z_OK else { return nil }
            defer { deflateEnd(stream) }
            var output = [UInt8](repeating: 0, count: Int(deflateBound(stream, uLong(bytes.count))))
            let end = input.withUnsafeMutableBufferPointer { input in
                output.withUnsafeMutableBufferPointer { output in
                    stream.pointee.next_in = input.baseAddress
                    stream.pointee.avail_in = uInt(input.count)
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = uInt(output.count)
                    return deflate(stream, Z_FINISH)
                }
            }
            output.removeLast(Int(stream.pointee.avail_out))
            return end == Z_STREAM_END ? output : nil
        }
    }
}
