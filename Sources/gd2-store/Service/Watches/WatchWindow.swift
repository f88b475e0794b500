import StoreAPI

/// The most recent changes from a node's shared watch, as whole revisions in order. A follower that
/// is behind the window must catch up first.
struct WatchWindow {
    private var changes: [Change] = []
    private var sizes: [Int] = []
    private var bytes = 0
    /// The window holds every change after this revision, up to ``reached``.
    private(set) var floor: Int64
    /// The watch has delivered everything up to this revision.
    private(set) var reached: Int64
    private let revisionsMax: Int
    var bytesMax: Int
    /// Whether the window has dropped changes to stay within its limits.
    private(set) var isFull = false

    /// A window that begins after `revision`.
    init(after revision: Int64, revisionsMax: Int, bytesMax: Int) {
        floor = revision
        reached = revision
        self.revisionsMax = revisionsMax
        self.bytesMax = bytesMax
    }

    /// Appends the next change. Ignores duplicates, which a resumed watch may deliver.
    mutating func append(_ change: Change) {
        guard change.revision > reached else { return }
        reached = change.revision
        guard !change.isEmpty else { return }
        let size = change.bytes
        changes.append(change)
        sizes.append(size)
        bytes += size
        while changes.count > revisionsMax || bytes > bytesMax {
            isFull = true
            floor = changes.removeFirst().revision
            bytes -= sizes.removeFirst()
        }
    }

    /// Adds the history in `older`, unless that would leave a gap.
    mutating func prepend(_ older: WatchWindow) {
        isFull = isFull || older.isFull
        guard older.floor < floor, older.reached >= floor else { return }
        var whole = older
        for change in changes { whole.append(change) }
        whole.reached = max(whole.reached, reached)
        self = whole
    }

    /// Returns the changes after `revision` under `prefixes`, plus an empty change if the watch has
    /// advanced further. Returns nil if `revision` is older than the window.
    func changes(after revision: Int64, below prefixes: [String]?) -> [Change]? {
        guard revision >= floor else { return nil }
        guard reached > revision else { return [] }
        let known = changes.lastIndex { $0.revision <= revision } ?? -1
        var found = changes[(known + 1)...].compactMap { $0.below(prefixes) }
        if (found.last?.revision ?? 0) < reached {
            found.append(Change(revision: reached, puts: [], deletes: []))
        }
        return found
    }
}

extension Change {
    var isEmpty: Bool { puts.isEmpty && deletes.isEmpty }

    var bytes: Int {
        puts.reduce(0) { $0 + $1.key.utf8.count + $1.value.count }
            + deletes.reduce(0) { $0 + $1.utf8.count }
    }

    /// Returns the part of the change under `prefixes` (all of it if nil), or nil if that is empty.
    func below(_ prefixes: [String]?) -> Change? {
        guard let prefixes else { return isEmpty ? nil : self }
        let isBelow = { (key: String) in prefixes.contains { key.hasPrefix($0) } }
        let found = Change(
            revision: revision, puts: puts.filter { isBelow($0.key) },
            deletes: deletes.filter(isBelow))
        return found.isEmpty ? nil : found
    }
}
