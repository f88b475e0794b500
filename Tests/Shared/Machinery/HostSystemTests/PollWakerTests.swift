import Dispatch
import Foundation
import Glibc
import HostSystem
import Testing

@Suite struct PollWakerTests {
    private func isReadable(_ waker: PollWaker) -> Bool {
        var polled = pollfd(fd: waker.descriptor, events: Int16(POLLIN), revents: 0)
        return poll(&polled, 1, 0) == 1
    }

    @Test func staysReadableFromWakeUntilClear() {
        let waker = PollWaker()
        #expect(waker.timeoutMs == -1)
        #expect(!isReadable(waker))
        waker.wake()
        waker.wake()
        #expect(isReadable(waker))
        waker.clear()
        #expect(!isReadable(waker))
        waker.clear()
        waker.wake()
        #expect(isReadable(waker))
    }

    @Test func aFlagThatIsSetStaysReadable() {
        let flag = StopFlag()
        #expect(!flag.isSet && !isReadable(flag.waker))
        flag.set()
        #expect(flag.isSet && isReadable(flag.waker))
    }

    @Test func wakesAThreadThatPollsWithoutATimeout() async {
        let flag = StopFlag()
        let started = DispatchSemaphore(value: 0)
        await withCheckedContinuation { ended in
            Thread.detachNewThread {
                started.signal()
                repeat {
                    var polled = pollfd(
                        fd: flag.waker.descriptor, events: Int16(POLLIN), revents: 0)
                    poll(&polled, 1, flag.waker.timeoutMs)
                } while !flag.isSet
                ended.resume()
            }
            started.wait()
            flag.set()
        }
    }
}
