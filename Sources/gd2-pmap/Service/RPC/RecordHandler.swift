import GlusterRPC
import Logging
import NIOCore
import Synchronization

/// Assembles the records of one connection, responds to immediate calls and passes on deferred
/// ones. Closes the connection on a stalled, oversized or non-RPC record.
final class RecordHandler: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let calls: CallHandler
    private let log: Logger
    /// Receives the deferred calls.
    private let later: AsyncStream<CallHandler.Later>.Continuation
    private let didClose: @Sendable (RPCConnection) -> Void
    /// The responses to the calls from one read, which are sent together.
    private var answers = ByteBuffer()
    private var decoder = RecordDecoder(limit: Limits.recordBytes)
    private var deadline: Scheduled<Void>?
    /// Records that arrived while the peer was not reading its responses.
    private var unanswered = CircularBuffer<[UInt8]>()
    /// The total size of those records and of the deferred calls.
    private var waitingBytes = 0
    private var isReadWanted = false
    /// The bytes in incomplete records across all connections, and this connection's share.
    private static let held = Atomic(0)
    private var held = 0

    /// When the connection closes, `didClose` is called and `later` is finished.
    init(
        calls: CallHandler, later: AsyncStream<CallHandler.Later>.Continuation, log: Logger,
        didClose: @escaping @Sendable (RPCConnection) -> Void
    ) {
        self.calls = calls
        self.later = later
        self.log = log
        self.didClose = didClose
    }

    // MARK: Reading

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let buffer = Self.unwrapInboundIn(data)
        // Decode all records before responding: a failed write closes the connection and re-enters
        // this handler.
        var records: [[UInt8]] = []
        let result = buffer.withUnsafeReadableBytes { bytes in
            Result { () throws(RecordError) in
                try decoder.add(bytes) { records.append($0) }
            }
        }
        // Any incomplete record started after these, so it gets a new deadline.
        if !records.isEmpty { endDeadline() }
        for record in records { take(record, context) }
        if case .failure(let error) = result { return fail(error, context) }
        guard hold(decoder.partialBytes) else {
            context.close(promise: nil)
            return
        }
        watchPartialRecord(context.channel)
    }

    private func take(_ record: [UInt8], _ context: ChannelHandlerContext) {
        guard context.channel.isActive else { return }
        // Backpressure: if the peer is not reading responses, queue its calls and soon stop
        // reading.
        guard context.channel.isWritable else {
            unanswered.append(record)
            waitingBytes += record.count
            return
        }
        do {
            if let call = try calls.answer(record, into: &answers) {
                waitingBytes += record.count
                later.yield(call)
            }
        } catch { return fail(error, context) }
        if answers.readableBytes >= Limits.answerBytes { sendAnswers(context) }
    }

    func channelReadComplete(context: ChannelHandlerContext) { sendAnswers(context) }

    private func sendAnswers(_ context: ChannelHandlerContext) {
        guard answers.readableBytes > 0 else { return }
        var bytes = answers
        answers = ByteBuffer()
        context.writeAndFlush(Self.wrapOutboundOut(bytes), promise: nil)
        // Reuse a small buffer, unless the write has re-entered this handler and added responses.
        guard answers.readableBytes == 0, bytes.capacity <= Limits.reusedAnswerBytes else { return }
        bytes.clear()
        answers = bytes
    }

    // MARK: Deferred calls

    /// Called after the response to a deferred call has been written.
    func answered(_ call: CallHandler.Later, _ channel: any Channel) {
        waitingBytes -= call.recordBytes
        readOn(channel)
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        if context.channel.isWritable { calls.connection.sendUnsent() }
        while context.channel.isWritable, let record = unanswered.popFirst() {
            waitingBytes -= record.count
            take(record, context)
        }
        sendAnswers(context)
        readOn(context.channel)
    }

    private func readOn(_ channel: any Channel) {
        guard isReadWanted, hasCapacity else { return }
        isReadWanted = false
        channel.read()
    }

    private var hasCapacity: Bool { waitingBytes < Limits.waitingBytes }

    /// Called when all data that was read has been consumed.
    func read(context: ChannelHandlerContext) {
        if hasCapacity { context.read() } else { isReadWanted = true }
    }

    // MARK: Closing

    func errorCaught(context: ChannelHandlerContext, error: any Error) { fail(error, context) }

    private func fail(_ error: any Error, _ context: ChannelHandlerContext) {
        log.debug(
            "connection closed",
            metadata: ["peer": "\(calls.connection.peer)", "error": "\(error)"])
        sendAnswers(context)
        context.close(promise: nil)
    }

    func channelInactive(context: ChannelHandlerContext) {
        endDeadline()
        later.finish()
        unanswered.removeAll()
        decoder = RecordDecoder(limit: 0)
        _ = hold(0)
        didClose(calls.connection)
    }

    /// Whether an incomplete record of this size may stay in memory.
    private func hold(_ bytes: Int) -> Bool {
        let change = bytes - held
        held = bytes
        let (_, total) = Self.held.add(change, ordering: .relaxed)
        return total <= Limits.partialBytes || bytes <= Limits.partialBytesFree
    }

    private func endDeadline() {
        deadline?.cancel()
        deadline = nil
    }

    private func watchPartialRecord(_ channel: any Channel) {
        guard decoder.isPartial else { return endDeadline() }
        guard deadline == nil else { return }
        deadline = channel.eventLoop.scheduleTask(in: .seconds(Limits.partialRecordSeconds)) {
            channel.close(promise: nil)
        }
    }
}
