public import GlusterModel

/// Decides whether a brick may be removed from a volume while some of the volume's nodes are
/// unreachable. A user must confirm that each of them will serve no clients until it has seen the
/// change (docs/internals/store.md).
public struct Fencing: Hashable, Sendable {
    /// A node with bricks of the volume as it is now.
    public struct Holder: Hashable, Sendable {
        public var peer: PeerID
        public var name: String
        public var contact: Contact

        public init(peer: PeerID, name: String, contact: Contact) {
            self.peer = peer
            self.name = name
            self.contact = contact
        }
    }

    public enum Contact: Hashable, Sendable {
        /// The node is reachable and connected to the store, so it will see the change.
        case follows
        /// The node is reachable but has no connection to the store.
        case hasNoStore
        /// The node is unreachable, for `seconds` if that is known.
        case unreachable(seconds: Int64?, why: String)

        public var isUnresponsive: Bool {
            if case .unreachable = self { return true }
            return false
        }
    }

    public enum Refusal: Error, Hashable, Sendable, CustomStringConvertible {
        /// These nodes have bricks of the volume, are unreachable, and are not fenced.
        case unfenced([Holder])
        /// These nodes are reachable but have no connection to the store.
        case withoutStore([Holder])
        /// The request fences these nodes, but they are reachable.
        case fencedAnswers([Holder])
        /// The request fences these nodes, but they have no bricks of the volume.
        case fencedElsewhere([String])

        public var description: String {
            switch self {
            case .unfenced(let holders):
                let flags = holders.map { "--fence \($0.name)" }.joined(separator: " ")
                let isOne = holders.count == 1
                let (has, they, them) =
                    isOne ? ("has", "it", "it") : ("have", "they", "them")
                return
                    "\(Refusal.list(holders)); \(they) \(has) bricks of this volume and could "
                    + "serve an outdated brick list to clients, causing lost writes. "
                    + "Either bring \(them) back first, or make sure that no client can "
                    + "reach \(them) (for example by powering \(them) off) and retry with \(flags)"
            case .withoutStore(let holders):
                let names = holders.map(\.name).joined(separator: ", ")
                return
                    "\(names) cannot reach the store (etcd) and would miss the change; "
                    + "check glustercli cluster status, run systemctl status gd2-store on "
                    + "\(holders.count == 1 ? "that node" : "those nodes"), then try again"
            case .fencedAnswers(let holders):
                let names = holders.map(\.name).joined(separator: ", ")
                return
                    "\(names) \(holders.count == 1 ? "is" : "are") reachable, and --fence "
                    + "applies only to unreachable nodes; retry without --fence for \(names)"
            case .fencedElsewhere(let names):
                return "\(names.joined(separator: ", ")) \(names.count == 1 ? "has" : "have") no "
                    + "bricks of this volume, so --fence does not apply; retry without --fence "
                    + "for \(names.count == 1 ? "that node" : "those nodes")"
            }
        }

        private static func list(_ holders: [Holder]) -> String {
            holders.map { holder in
                guard case .unreachable(let seconds, let why) = holder.contact else {
                    return holder.name
                }
                let since = seconds.map { "has been unreachable for \($0) s" } ?? "is unreachable"
                return "\(holder.name) \(since)" + (why.isEmpty ? "" : " (\(why))")
            }.joined(separator: ", ")
        }
    }

    /// The nodes that the change must record as fenced.
    public let fenced: [Holder]
    /// The nodes that must be connected to the store when the change is committed.
    public let following: [Holder]

    /// `fences` maps each node to fence to the name that the request used for it.
    public init(
        of holders: [Holder], fences: [PeerID: String]
    ) throws(Refusal) {
        let known = Set(holders.map(\.peer))
        let strangers = fences.filter { !known.contains($0.key) }.values.sorted()
        guard strangers.isEmpty else { throw .fencedElsewhere(strangers) }
        let sorted = holders.sorted { ($0.name, $0.peer) < ($1.name, $1.peer) }
        let answering = sorted.filter { !$0.contact.isUnresponsive && fences[$0.peer] != nil }
        guard answering.isEmpty else { throw .fencedAnswers(answering) }
        let unfenced = sorted.filter { $0.contact.isUnresponsive && fences[$0.peer] == nil }
        guard unfenced.isEmpty else { throw .unfenced(unfenced) }
        let lost = sorted.filter { $0.contact == .hasNoStore }
        guard lost.isEmpty else { throw .withoutStore(lost) }
        fenced = sorted.filter { fences[$0.peer] != nil }
        following = sorted.filter { fences[$0.peer] == nil }
    }
}
