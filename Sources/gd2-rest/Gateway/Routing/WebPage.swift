import CWebPage
import Crypto
import Formats
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore

/// The files of the web page. They contain no cluster data, so they need no authentication.
enum WebPage {
    struct File: Sendable {
        let type: String
        let bytes: ByteBuffer
        let tag: String

        init(name: String, text: String) {
            let types = [".html": "text/html", ".css": "text/css", ".svg": "image/svg+xml"]
            type = types.first { name.hasSuffix($0.key) }?.value ?? "text/javascript"
            bytes = ByteBuffer(string: text)
            // The tag is weak, because the response may be compressed.
            tag = "W/\"\(SHA256.hash(data: Array(text.utf8)).hexadecimal.prefix(16))\""
        }
    }

    /// By URL path.
    static let files = Dictionary(
        uniqueKeysWithValues: (UInt32(0)...).lazy.map { gd2_web_file_at($0)?.pointee }
            .prefix { $0 != nil }.compactMap(\.self).map { embedded in
                let name = String(cString: embedded.name)
                let file = File(name: name, text: String(cString: embedded.text))
                return (name == "index.html" ? "/" : "/ui/\(name)", file)
            })

    private static let policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
        + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

    static func add(to router: Router<RESTContext>) {
        for (path, file) in files {
            router.get(RouterPath(path)) { request, _ in
                var headers: HTTPFields = [
                    .cacheControl: "no-cache", .eTag: file.tag, .contentSecurityPolicy: policy,
                    .xContentTypeOptions: "nosniff",
                ]
                if let name = HTTPField.Name("Referrer-Policy") { headers[name] = "no-referrer" }
                guard request.headers[.ifNoneMatch] != file.tag else {
                    return Response(status: .notModified, headers: headers)
                }
                headers[.contentType] = "\(file.type); charset=utf-8"
                return Response(
                    status: .ok, headers: headers, body: ResponseBody(byteBuffer: file.bytes))
            }
        }
    }
}
