import Glibc
import Testing

@testable import Processes

@Suite struct PortReservationTests {
    private let range = 49_152...60_999

    @Test func aReservedPortIsExclusiveAndHasNoListener() throws {
        let first = try PortReservation(in: range)
        #expect(range.contains(first.port))
        #expect(!PortReservation.isListening(on: first.port))
        #expect(throws: ProcessError.noFreePort(first.port...first.port)) {
            try PortReservation(in: first.port...first.port)
        }
    }

    @Test func aReleasedPortCanBeReservedAgain() throws {
        var reservation: PortReservation? = try PortReservation(in: range)
        let port = try #require(reservation?.port)
        reservation = nil
        #expect(try PortReservation(in: port...port).port == port)
    }

    /// The search finds the last free port, but skips the port of a process that is not listening
    /// yet.
    @Test func everyPortOfASmallRangeIsFound() throws {
        let (small, taken) = (49_300...49_309, 49_305)
        var held: [PortReservation] = []
        while let next = try? PortReservation(in: small, but: [taken]) { held.append(next) }
        // Other processes on this host may be using some of the ports.
        let free = small.filter { port in
            port != taken && !held.contains { $0.port == port }
                && (try? PortReservation(in: port...port)) != nil
        }
        #expect(free.isEmpty)
        #expect(!held.isEmpty && !held.contains { $0.port == taken })
    }

    @Test func errorNamesTheExhaustedRange() {
        let error = ProcessError.noFreePort(49_152...49_154)
        #expect("\(error)".contains(#"all 3 ports in port-range "49152-49154" are in use"#))
    }

    @Test(arguments: [
        ("", []), ("8080\n", [8_080]), ("80,9148-9150", [80, 9_148, 9_149, 9_150]),
        ("9-8,x,70000", []),
    ]) func parsesReservedPortLists(list: String, ports: [Int]) {
        #expect(PortReservation.ports(in: list).sorted() == ports)
    }

    /// Binds with SO_REUSEADDR, as a brick does.
    @Test func brickListensWhileThePortIsReserved() throws {
        let reservation = try PortReservation(in: range)
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(descriptor) }
        var on: Int32 = 1
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, 4)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(reservation.port).bigEndian
        let size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let result = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, size)
            }
        }
        #expect(result == 0)
        #expect(listen(descriptor, 1) == 0)
        #expect(PortReservation.isListening(on: reservation.port))
    }
}
