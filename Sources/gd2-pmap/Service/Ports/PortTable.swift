/// The ports of this node's bricks, from two sources: gd2-brickd, which owns the processes, and
/// sign-ins on connections that are still open. A sign-in comes from the brick itself and takes
/// precedence, so a brick keeps its port while gd2-brickd is down, and no response is stale.
struct PortTable: Sendable {
    struct Entry: Hashable, Sendable {
        var port: Int
        var pid: Int32
    }

    private var supervised: [String: Entry] = [:]
    private var signedIn: [String: (entry: Entry, connection: Int)] = [:]
    /// Whether gd2-brickd is connected and has sent its table.
    private(set) var isComplete = false
    /// Bricks that have signed in at least once, up to a limit. This distinguishes a brick that has
    /// exited from one that is still starting.
    private var started: Set<String> = []

    init() {}

    /// The port for clients of `brick`. Nil if the brick is not on this node or, while
    /// ``isComplete`` is false, not known yet.
    func port(of brick: String) -> Int? {
        if let entry = signedIn[brick]?.entry { return entry.port }
        return supervised[brick]?.port
    }

    /// Called when gd2-brickd has sent its whole table.
    mutating func replace(with table: [String: Entry]) {
        supervised = table
        isComplete = true
    }

    /// Called when gd2-brickd disconnects. Drops its entries, which may become stale, except for
    /// the additional ports of processes that are signed in.
    mutating func supervisorLost() {
        isComplete = false
        keepSignedIn()
    }

    private mutating func keepSignedIn() {
        let pids = Set(signedIn.values.map(\.entry.pid))
        supervised = supervised.filter { pids.contains($0.value.pid) }
    }

    /// Drops a conflicting entry from gd2-brickd. That entry is older, and must not reappear if
    /// this connection closes before the next table arrives.
    mutating func signIn(_ brick: String, _ entry: Entry, connection: Int) {
        signedIn[brick] = (entry, connection)
        if started.count < Limits.bricksRemembered { started.insert(brick) }
        if supervised[brick] != entry { supervised[brick] = nil }
    }

    mutating func signOut(_ brick: String, connection: Int) {
        if signedIn[brick]?.connection == connection { signedIn[brick] = nil }
        if !isComplete { keepSignedIn() }
    }

    /// Drops the sign-ins of a closed connection. A process killed with SIGKILL sends no SIGNOUT.
    mutating func close(connection: Int) -> [String] {
        let gone = signedIn.filter { $0.value.connection == connection }.map(\.key)
        for brick in gone { signedIn[brick] = nil }
        if !gone.isEmpty, !isComplete { keepSignedIn() }
        return gone
    }

    /// Whether the brick has signed in before, even if it is offline now.
    func hasRun(_ brick: String) -> Bool { started.contains(brick) }

    /// The current sign-ins, which are replayed to gd2-brickd when it reconnects.
    var signIns: [String: Entry] { signedIn.mapValues(\.entry) }
}
