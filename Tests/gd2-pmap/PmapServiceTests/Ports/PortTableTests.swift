import Testing

@testable import PmapService

@Suite struct PortTableTests {
    private let brick = "/bricks/wire/b1"

    @Test func dropsTheSupervisorsPortsWhenItDisconnects() {
        var table = PortTable()
        table.replace(with: [brick: .init(port: 50_001, pid: 7)])
        #expect(table.port(of: brick) == 50_001)
        table.supervisorLost()
        #expect(table.port(of: brick) == nil)
        #expect(!table.isComplete)
    }

    @Test func remembersThatAKilledBrickHasRun() {
        var table = PortTable()
        #expect(!table.hasRun(brick))
        table.signIn(brick, .init(port: 50_002, pid: 8), connection: 1)
        _ = table.close(connection: 1)
        #expect(table.port(of: brick) == nil && table.hasRun(brick))
    }

    @Test func servesSignedInPortsWithoutTheSupervisor() {
        var table = PortTable()
        table.signIn(brick, .init(port: 50_002, pid: 8), connection: 1)
        #expect(table.port(of: brick) == 50_002)
    }

    /// A brick never signs in with its TLS port, but that port stays valid while the brick runs.
    @Test func extraPortsOfASignedInBrickOutliveTheSupervisor() {
        var table = PortTable()
        table.replace(with: [
            brick: .init(port: 50_001, pid: 7), "tls": .init(port: 50_002, pid: 7),
            "other": .init(port: 50_003, pid: 9),
        ])
        table.signIn(brick, .init(port: 50_001, pid: 7), connection: 1)
        table.supervisorLost()
        #expect(table.port(of: "tls") == 50_002)
        #expect(table.port(of: "other") == nil)
        _ = table.close(connection: 1)
        #expect(table.port(of: "tls") == nil)
    }

    @Test func closingAConnectionRemovesItsSignIns() {
        var table = PortTable()
        table.signIn(brick, .init(port: 50_002, pid: 8), connection: 1)
        #expect(table.close(connection: 1) == [brick])
        #expect(table.port(of: brick) == nil)
    }

    @Test func doesNotFallBackToAnEntryOlderThanTheSignIn() {
        var table = PortTable()
        table.replace(with: [brick: .init(port: 50_001, pid: 7)])
        table.signIn(brick, .init(port: 50_002, pid: 8), connection: 1)
        _ = table.close(connection: 1)
        #expect(table.port(of: brick) == nil)
        table.replace(with: [brick: .init(port: 50_002, pid: 8)])
        table.signIn(brick, .init(port: 50_002, pid: 8), connection: 2)
        _ = table.close(connection: 2)
        #expect(table.port(of: brick) == 50_002)
    }

    @Test func ignoresASignOutFromAnOlderConnection() {
        var table = PortTable()
        table.signIn(brick, .init(port: 50_002, pid: 8), connection: 1)
        table.signIn(brick, .init(port: 50_003, pid: 9), connection: 2)
        table.signOut(brick, connection: 1)
        #expect(table.close(connection: 1).isEmpty)
        #expect(table.port(of: brick) == 50_003)
    }
}
