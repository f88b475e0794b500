import Formats
import GD2Error
import NIOCore
import RESTAPI

/// The part of a list that `?limit=` and `?continue=` select. A page starts after a sort key, so
/// adding or removing items between requests does not shift it.
struct Page {
    let limit: Int?
    /// The sort key of the last item that the client has, in hexadecimal.
    private let after: String?
    private var next: String?

    /// `preset` is the default limit.
    init(_ call: APICall, preset: Int? = nil) throws(GD2Error) {
        after = call.query["continue"].flatMap { $0.isEmpty ? nil : $0 }
        guard after?.allSatisfy(\.isHexDigit) != false else {
            throw GD2Error(
                .invalid,
                "invalid continue parameter: use the value from the previous page's Link header")
        }
        guard let text = call.query["limit"] else {
            limit = preset
            return
        }
        guard let number = Int(text), number >= 0 else {
            throw GD2Error(.invalid, "invalid limit \"\(text)\": expected a non-negative integer")
        }
        limit = number == 0 ? nil : number
    }

    var isWhole: Bool { limit == nil && after == nil }

    /// `items` must be sorted bytewise by key, in reverse if `isDescending` is set.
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

    /// A reply with `body`, and with a link to the next page if there is one.
    func reply<Item>(_ body: RouteResponse.Body) -> Reply<[Item]> {
        Reply(body: body, nextPage: next)
    }
}

extension RouteHandler {
    /// A read that returns a list, or one page of it.
    static func list<Item: Encodable & Sendable>(
        _ route: APIRoute<Void, Void, [Item]>, preset: Int? = nil,
        _ answer: @escaping @Sendable (APICall, inout Page) async throws -> [Item]
    ) -> RouteHandler {
        reply(route) { call in
            var page = try Page(call, preset: preset)
            let items = try await answer(call, &page)
            return page.reply(.json(try ByteBuffer(json: items)))
        }
    }
}
