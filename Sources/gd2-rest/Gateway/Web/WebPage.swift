import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore

/// The files of the web page. They contain no cluster data, so they need no authentication.
enum WebPage {
    /// Each file must also be listed in Package.swift.
    static let files: [String: (type: String, bytes: [UInt8])] = [
        "/": ("html", PackageResources.index_html),
        "/ui/style.css": ("css", PackageResources.style_css),
        "/ui/api.js": ("javascript", PackageResources.api_js),
        "/ui/app.js": ("javascript", PackageResources.app_js),
        "/ui/change.js": ("javascript", PackageResources.change_js),
        "/ui/cluster.js": ("javascript", PackageResources.cluster_js),
        "/ui/dom.js": ("javascript", PackageResources.dom_js),
        "/ui/volume.js": ("javascript", PackageResources.volume_js),
    ]

    private static let policy =
        "default-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; "
        + "frame-ancestors 'none'"

    static func add(to router: Router<RESTContext>) {
        for (path, file) in files {
            router.get(RouterPath(path)) { _, _ in
                Response(
                    status: .ok,
                    headers: [
                        .contentType: "text/\(file.type); charset=utf-8", .cacheControl: "no-cache",
                        .contentSecurityPolicy: policy,
                    ], body: ResponseBody(byteBuffer: ByteBuffer(bytes: file.bytes)))
            }
        }
    }
}
