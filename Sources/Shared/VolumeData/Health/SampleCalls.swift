package import Feature
package import GlusterModel

package enum SampleCalls {
    /// Returns the recent throughput and usage of the node's bricks.
    package static let series = NodeQuery<SampleRequest, [SampleSeries]>("health.samples")
}

package struct SampleRequest: Hashable, Sendable, Codable {
    /// Seconds since 1970.
    package var start: Int64
    package var stepSeconds: Int64
    package var count: Int
    /// Requests one series for each of this volume's bricks, instead of the node's total.
    package var volume: VolumeID?

    package init(start: Int64, stepSeconds: Int64, count: Int, volume: VolumeID? = nil) {
        self.start = start
        self.stepSeconds = stepSeconds
        self.count = count
        self.volume = volume
    }
}

package struct SampleSeries: Hashable, Sendable, Codable {
    /// The brick's index in its volume. Nil for the node's total.
    package var index: Int?
    /// Equal for a node's bricks that share their space.
    package var fileSystem: UInt64
    /// One entry for each step. Nil if no brick was started at that time.
    package var samples: [UsageSample?]

    package init(index: Int? = nil, fileSystem: UInt64 = 0, samples: [UsageSample?]) {
        self.index = index
        self.fileSystem = fileSystem
        self.samples = samples
    }
}

/// The measurements of one or more bricks during one step. Nil means unknown.
package struct UsageSample: Hashable, Sendable, Codable {
    /// Bytes per second.
    package var read: Double?
    package var written: Double?
    /// Bytes. Both are zero for an offline brick.
    package var used: Double?
    package var capacity: Double?

    package init(
        read: Double? = nil, written: Double? = nil, used: Double? = nil, capacity: Double? = nil
    ) {
        self.read = read
        self.written = written
        self.used = used
        self.capacity = capacity
    }

    /// Returns nil if there are no `parts`. A value is unknown if it is unknown in any part.
    package static func sum(_ parts: [UsageSample]) -> UsageSample? {
        func sum(_ value: (UsageSample) -> Double?) -> Double? {
            parts.reduce(0) { total, part in
                total.flatMap { total in value(part).map { total + $0 } }
            }
        }
        guard !parts.isEmpty else { return nil }
        return UsageSample(
            read: sum(\.read), written: sum(\.written), used: sum(\.used), capacity: sum(\.capacity)
        )
    }
}
