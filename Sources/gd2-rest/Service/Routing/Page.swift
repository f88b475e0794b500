import Formats
import GD2Error
import HTTPTypes
import Hummingbird
import RESTAPI

/// The part of a list that `?limit=` and `?continue=` ask for. A page begins after a sort key, so
/// items that come and go meanwhile don't shift it.
struct Page {
    static let parameters: [QueryParameter] = [.number("limit"), .text("continue")]

    let limit: Int?
    private let request: Request
    /// The sort key of the last item that the client has, in hexadecimal.
    private let after: String?
    private var next: String?

    /// `preset`: the limit if the request has none.
    init(_ request: Request, preset: Int? = nil) throws(GD2Error) {
        self.request = request
        after = request.query("continue").flatMap { $0.isEmpty ? nil : $0 }
        guard after?.allSatisfy(\.isHexDigit) != false else {
            throw GD2Error(.invalid, "continue must be the value in the last page's Link header")
        }
        guard let text = request.query("limit") else {
            limit = preset
            return
        }
        guard let number = Int(text), number >= 0 else {
            throw GD2Error(.invalid, "limit must be a number of items, not \"\(text)\"")
        }
        limit = number == 0 ? nil : number
    }

    var isWhole: Bool { limit == nil && after == nil }

    /// `items` are in the order of their keys' bytes, or with `isDescending` in the opposite one.
    mutating func take<Item>(
        _ items: some Sequence<Item>, isDescending: Bool = false, key: (Item) -> String
    ) -> [Item] {
        var taken: [Item] = []
        for item in items {
            if let after, taken.isEmpty {
                let position = Array(key(item).utf8).hexadecimal
                guard isDescending ? position < after : position > after else { continue }
            }
            if taken.count == limit {
                next = taken.last.map { Array(key($0).utf8).hexadecimal }
                break
            }
            taken.append(item)
        }
        return taken
    }

    /// Adds the link to the next page (RFC 8288), if there is one.
    func linked(_ response: Response) -> Response {
        guard let next, let link = HTTPField.Name("Link") else { return response }
        let kept = (request.uri.query ?? "").split(separator: "&").filter {
            !$0.hasPrefix("continue=")
        }
        let query = (kept + ["continue=\(next)"]).joined(separator: "&")
        var response = response
        response.headers[link] = "<\(request.uri.path)?\(query)>; rel=\"next\""
        return response
    }
}

extension ListedRoute {
    /// A read that answers a list, or a page of it.
    static func list<Item: Encodable & Sendable>(
        _ name: String, _ path: String, query: [QueryParameter], preset: Int? = nil,
        _ answer: @escaping @Sendable (Request, RESTContext, inout Page) async throws -> [Item]
    ) -> ListedRoute {
        ListedRoute(
            name: name, method: .get, path: path, response: [Item].self,
            query: query + Page.parameters
        ) { request, context in
            var page = try Page(request, preset: preset)
            let items = try await answer(request, context, &page)
            return page.linked(try Response.json(items))
        }
    }
}
