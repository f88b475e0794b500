import HTTPTypes
import RESTAPI
import StoreAPI
import TestTiming
import Testing

@testable import RESTControl

/// How gd2-rest acts on gd2-store's report of whether the store is writable.
@Suite struct WritableTests {
    @Test func keepsTheOriginalErrorWhenTheRetryTimesOut() async throws {
        try await RESTFixture.with { rest in
            await rest.cluster.set(
                status: StoreStatus(available: false, message: "the reason stands here"))
            await rest.cluster.set(statusAnswers: 1)
            async let sent = rest.send(.post, "/v1/peers/n1", body: #"{"zone":"z1"}"#)
            try await until { await rest.cluster.statusAsked == 2 }
            try await rest.clock.untilPending(RESTFixture.waits.read)
            rest.clock.advance(by: Limits.refusalGrace)
            let answer = try await sent
            #expect(answer.status == 503)
            let message = try answer.error().errors.first?.message ?? ""
            #expect(message.contains("the reason stands here"), "\(message)")
        }
    }

    @Test func cachesTheWritableStatusBriefly() async throws {
        try await RESTFixture.with { rest in
            let before = await rest.cluster.statusAsked
            for zone in ["z1", "z2"] {
                let body = "{\"zone\":\"\(zone)\"}"
                #expect(try await rest.send(.post, "/v1/peers/n1", body: body).status == 200)
            }
            #expect(await rest.cluster.statusAsked == before + 1)
            rest.clock.advance(by: Limits.writableFor)
            _ = try await rest.send(.post, "/v1/peers/n1", body: #"{"zone":"z3"}"#)
            #expect(await rest.cluster.statusAsked == before + 2)
        }
    }

    /// Simulates a node with busy CPUs.
    @Test func aChangeWaitsForASlowGd2Store() async throws {
        try await RESTFixture.with { rest in
            let delay = Duration.seconds(5)
            await rest.cluster.set(whenStatusIsAsked: { try await rest.clock.sleep(for: delay) })
            async let answer = rest.send(.post, "/v1/peers/n1", body: #"{"zone":"z1"}"#)
            try await rest.clock.untilPending(delay)
            try await rest.clock.untilPending(RESTFixture.waits.busy)
            await rest.cluster.set(whenStatusIsAsked: {})
            rest.clock.advance(by: delay)
            #expect(try await answer.status == 200)
        }
    }

    @Test func aChangeWaitsOutATransientOutage() async throws {
        try await RESTFixture.with { rest in
            await rest.cluster.set(
                status: StoreStatus(
                    available: false, message: "the voters choose who leads", isPassing: true))
            await rest.cluster.set(whenStatusIsAsked: {
                // Longer than a change waits after a plain rejection.
                guard rest.clock.now >= Limits.refusalGrace * 3 else { return }
                await rest.cluster.set(status: StoreStatus(available: true, message: ""))
            })
            let answer = try await rest.send(.post, "/v1/peers/n1", body: #"{"zone":"z1"}"#)
            #expect(answer.status == 200)
        }
    }
}
