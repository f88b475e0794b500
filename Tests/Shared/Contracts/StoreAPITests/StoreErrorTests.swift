import GRPCCore
import Testing

@testable import StoreAPI

@Suite struct StoreErrorTests {
    @Test(arguments: [
        (RPCError.Code.unavailable, "Stream unexpectedly closed."),
        (.unavailable, "Stream unexpectedly closed: received RST_STREAM frame (0x8: cancel)."),
        (.internalError, "Server sent EOS alongside a data frame, but server is only allowed to"),
    ])
    func aTruncatedResponseGetsAReadableMessage(code: RPCError.Code, message: String) {
        let error = StoreError(RPCError(code: code, message: message))
        #expect(error == .unavailable("gd2-store closed the connection during a response"))
    }

    @Test func storeErrorMessagesArePreserved() {
        let output = "2 of 3 voters are needed, 1 answers"
        #expect(StoreError(RPCError(code: .unavailable, message: output)) == .unavailable(output))
        #expect(StoreError(RPCError(code: .permissionDenied, message: output)) == .denied(output))
        #expect(StoreError(RPCError(code: .deadlineExceeded, message: output)) == .timedOut)
    }
}
