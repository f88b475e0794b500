/// The streams that are open in a connection's NIOHTTP2Handler, derived from the frames that the
/// handler reads and writes (RFC 9113 5.1). The handler's limit on concurrent streams bounds it.
struct StreamTable {
    enum Sender { case client, server }

    private struct Stream {
        var endedBy: Sender?
    }

    let local: Sender
    private var open: [UInt32: Stream] = [:]
    private var newest: UInt32 = 0
    /// The newest entry of `recentlyResetStreams` (ConnectionStreamsState.swift).
    private(set) var lastReset: UInt32?
    private(set) var hasSentGoAway = false

    init(local: Sender) { self.local = local }

    func isOpen(_ stream: UInt32) -> Bool { open[stream] != nil }

    /// False for a stream that has not started. Only clients start streams, with odd IDs.
    func isClosed(_ stream: UInt32) -> Bool {
        stream <= newest && stream & 1 == 1 && !isOpen(stream)
    }

    func hasCompleteResponse(_ stream: UInt32) -> Bool { open[stream]?.endedBy == .server }

    mutating func sent(_ frame: FrameHeader) {
        if frame.kind == .goAway { hasSentGoAway = true }
        if frame.kind == .reset, isOpen(frame.stream) { lastReset = frame.stream }
        record(frame, from: local)
    }

    mutating func received(_ frame: FrameHeader) {
        record(frame, from: local == .client ? .server : .client)
    }

    private mutating func record(_ frame: FrameHeader, from sender: Sender) {
        if frame.kind == .headers, sender == .client, frame.stream > newest,
            local == .client || !hasSentGoAway
        {
            newest = frame.stream
            open[newest] = Stream()
        }
        if frame.kind == .reset {
            open[frame.stream] = nil
        } else if frame.endsStream, let stream = open[frame.stream], stream.endedBy != sender {
            open[frame.stream] = stream.endedBy == nil ? Stream(endedBy: sender) : nil
        }
    }
}
