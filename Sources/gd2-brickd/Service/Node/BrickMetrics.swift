import EventLoops
import Feature
import Formats
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import Synchronization

/// Metrics from the bricks' disks. They are collected in the background, so that a scrape never
/// waits for a disk, and only in response to scrapes.
final class BrickMetrics: Sendable {
    private let last = Mutex("")
    private let scrapes = AsyncStream.makeStream(
        of: Void.self, bufferingPolicy: .bufferingNewest(1))
    /// Bricks whose disk has not responded yet. Another request would block one more thread.
    private let reading = Mutex<Set<BrickPath>>([])

    /// Returns the values collected after the previous scrape.
    func scrape() -> String {
        scrapes.continuation.yield()
        return last.withLock { $0 }
    }

    func run(on node: any NodeTools, volumes: () async -> [Volume]) async throws {
        for await _ in scrapes.stream {
            var samples = [
                MetricSample("gd2_bricks_measured_seconds", ServiceClock.system.unixMs() / 1_000)
            ]
            for volume in await volumes()
            where volume.head.state == .started && !volume.bricks(of: node.peer).isEmpty {
                samples += await measure(volume, node)
            }
            for part in NodePart.all { samples += await part.measureNode?(node) ?? [] }
            let text = MetricText(samples).text
            last.withLock { $0 = text }
            try await Task.sleep(for: Limits.measurePause)
        }
    }

    private func measure(_ volume: Volume, _ node: any NodeTools) async -> [MetricSample] {
        var samples: [MetricSample] = []
        for brick in volume.bricks(of: node.peer) { samples += await space(of: brick.path) }
        for part in NodePart.all { samples += await part.measure?(volume, node) ?? [] }
        for index in samples.indices { samples[index].labels["volume"] = "\(volume.name)" }
        return samples
    }

    private func space(of brick: BrickPath) async -> [MetricSample] {
        guard reading.withLock({ $0.insert(brick).inserted }) else { return [] }
        let samples = await blocking(within: TimeAmount(Limits.measureWait)) {
            () -> [MetricSample] in
            defer { self.reading.withLock { _ = $0.remove(brick) } }
            var disk = statvfs()
            guard logged("statvfs", "\(brick)", statvfs("\(brick)", &disk)) == 0 else { return [] }
            let labels = ["brick": "\(brick)"]
            return [
                MetricSample("gd2_brick_size_bytes", disk.f_blocks * disk.f_frsize, labels),
                MetricSample("gd2_brick_free_bytes", disk.f_bavail * disk.f_frsize, labels),
                MetricSample("gd2_brick_inodes", disk.f_files, labels),
                MetricSample("gd2_brick_free_inodes", disk.f_favail, labels),
            ]
        }
        return samples ?? []
    }
}
