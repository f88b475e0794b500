/// The ports of this node's bricks, from two sources: gd2-brickd, which owns the processes, and
/// bricks that signed in on connections that are still open. An open sign-in is the brick's own
/// word and goes first; so a brick has its port while gd2-brickd is away, and no answer is stale.
struct PortTable: Sendable {
    struct Entry: Hashable, Sendable {
        var port: Int
        var pid: Int32
    }

    private var supervised: [String: Entry] = [:]
    private var signedIn: [String: (entry: Entry, connection: Int)] = [:]
    /// Whether gd2-brickd is there and its table known.
    private(set) var isComplete = false

    init() {}

    /// The port that clients of `brick` are told. nil: not here, or not known yet when
    /// ``isComplete`` is false.
    func port(of brick: String) -> Int? {
        if let entry = signedIn[brick]?.entry { return entry.port }
        return supervised[brick]?.port
    }

    /// gd2-brickd sent its whole table.
    mutating func replace(with table: [String: Entry]) {
        supervised = table
        isComplete = true
    }

    /// gd2-brickd is away: what it said may not be true any more, but for further ports of
    /// processes that are signed in.
    mutating func supervisorLost() {
        isComplete = false
        keepSignedIn()
    }

    private mutating func keepSignedIn() {
        let pids = Set(signedIn.values.map(\.entry.pid))
        supervised = supervised.filter { pids.contains($0.value.pid) }
    }

    /// What gd2-brickd said of another process there is older, also when this connection ends
    /// before its next table comes.
    mutating func signIn(_ brick: String, _ entry: Entry, connection: Int) {
        signedIn[brick] = (entry, connection)
        if supervised[brick] != entry { supervised[brick] = nil }
    }

    mutating func signOut(_ brick: String, connection: Int) {
        if signedIn[brick]?.connection == connection { signedIn[brick] = nil }
        if !isComplete { keepSignedIn() }
    }

    /// A connection ended, with it what was signed in there; kill -9 sends no SIGNOUT.
    mutating func close(connection: Int) -> [String] {
        let gone = signedIn.filter { $0.value.connection == connection }.map(\.key)
        for brick in gone { signedIn[brick] = nil }
        if !gone.isEmpty, !isComplete { keepSignedIn() }
        return gone
    }

    /// What is signed in now: told to gd2-brickd when it comes back.
    var signIns: [String: Entry] { signedIn.mapValues(\.entry) }
}
