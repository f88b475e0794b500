import BrickAPI
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import SwiftProtobuf
import Synchronization
import TestTiming
import Testing
import Transaction

@testable import RESTControl

/// Volume gv0, a set of three on n7, n8 and n9; n10 is free.
enum SetOfThree {
    private static let holders: [UInt64] = [7, 8, 9]

    static func peer(_ number: UInt64) -> PeerID { PeerID(high: number, low: number) }

    /// Fake nodes that accept and record every step.
    final class Nodes: StepTarget {
        let steps = Mutex<[String]>([])
        let isBroken: Bool

        init(isBroken: Bool = false) { self.isBroken = isBroken }

        func isAway(_: PeerID) async -> Bool { false }

        func run(_ command: StepCommand, on peer: PeerID) async throws {
            steps.withLock {
                $0.append("\(command.step)\(command.isUndo ? " undone" : "") on \(peer.high)")
            }
            if isBroken, !command.isUndo { throw Refusal.refused }
        }
    }

    private enum Refusal: Error { case refused }

    static func with(
        steps: Nodes = Nodes(), state: VolumeState = .started,
        layout: SubvolumeLayout = .replicate(copies: 3, arbiter: false), unreachable: [UInt64] = [],
        convergence: Duration = .untilTheTestEnds, _ body: (RESTFixture) async throws -> Void
    ) async throws {
        try await RESTFixture.with(steps: steps, convergence: convergence) { rest in
            try await rest.write(schema: 2)
            for number in holders + [10] { try await rest.addPeer("n\(number)", number: number) }
            try await rest.addVolume(
                "gv0", state: state, bricksOn: holders.map(peer), layout: layout)
            for number in holders + [10] where !unreachable.contains(number) {
                try await rest.setAlive(peer(number))
                // n10 gets no canned response, so queries about its directories fail too.
                guard number != 10 else { continue }
                let state = BrickState(
                    report: BrickReport(
                        index: Int(number) - 7, path: "/bricks/gv0", phase: .online),
                    fileSystem: "", mountOptions: "", capacityBytes: 0, usedBytes: 0, freeBytes: 0)
                let reply = Gd2_Brick_V1_VolumeStatusReply.with { $0.bricks = [.init(state)] }
                await rest.cluster.set(answer: try reply.serializedBytes(), of: peer(number))
            }
            await rest.cluster.set(
                states: (holders + [10]).map { number in
                    PeerState(
                        peer: peer(number), isReachable: !unreachable.contains(number),
                        role: .client,
                        seenAgo: .seconds(unreachable.contains(number) ? 12 : 0),
                        message: unreachable.contains(number) ? "timed out" : "")
                })
            for (query, json) in [
                "copies.reports":
                    #"{"isOnline":true,"fill":"filled","accused":{},"corruptedFiles":0}"#,
                "self-heal.pending": #"{"entries":0,"isOnline":true}"#,
            ] {
                await rest.cluster.set(
                    reply: #"{"0":\#(json),"1":\#(json),"2":\#(json)}"#, to: query)
            }
            await rest.cluster.set(
                reply: #"{"0":{"end":65536,"isMarked":{}}}"#, to: "layout.survey-directories")
            await rest.cluster.set(reply: "65536", to: "layout.mark-new")
            try await body(rest)
        }
    }

    static func head(_ rest: RESTFixture) async throws -> (VolumeHead, KeyValue) {
        let keys = try await rest.store.identity().keys
        let found = try await rest.store.list(prefix: keys.volumes).values.first {
            $0.key.hasSuffix("/head")
        }
        let value = try #require(found)
        return (try RecordCoding.decode(VolumeHead.self, from: value.value), value)
    }

    /// Waits for a new head (by default, a new topology) and reports that the nodes converged on
    /// it.
    static func report(
        _ rest: RESTFixture, by numbers: [UInt64],
        when isNew: (VolumeHead) -> Bool = { $0.generation == 2 }
    ) async throws {
        try await until { isNew(try await Self.head(rest).0) }
        let (head, value) = try await head(rest)
        let keys = try await rest.store.identity().keys
        try await rest.put(
            numbers.map { number in
                let report = VolumeReport(
                    volume: head.id, bootID: "", incarnation: IncarnationID(high: 1, low: number),
                    headRevision: value.modRevision, converged: true, bricks: [])
                return .put(
                    key: keys.volumeReport(head.id, by: peer(number)),
                    value: try RecordCoding.encode(report))
            })
    }
}
