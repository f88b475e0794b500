import FeatureAPI

/// Profiles of the three bricks of a replicated volume, recorded by Tests/bench/groups.sh with
/// GlusterFS 10.3. Latencies are omitted.
enum RecordedProfiles {
    /// Small files with the default options.
    static let small = [
        stats(
            seconds: 12,
            [
                "CREATE": 200, "ENTRYLK": 410, "FINODELK": 400, "FLUSH": 200, "FXATTROP": 400,
                "LOOKUP": 1_040, "MKDIR": 5, "OPENDIR": 4, "READDIRP": 8, "RELEASE": 200,
                "RELEASEDIR": 4, "WRITE": 200,
            ], [(1_024, 0, 40), (2_048, 0, 40), (4_096, 0, 40), (8_192, 0, 40), (16_384, 0, 40)]),
        stats(
            seconds: 12,
            [
                "CREATE": 200, "ENTRYLK": 410, "FINODELK": 400, "FLUSH": 200, "FXATTROP": 400,
                "LOOKUP": 1_040, "MKDIR": 5, "OPENDIR": 4, "RELEASE": 200, "RELEASEDIR": 4,
                "WRITE": 200,
            ], [(1_024, 0, 40), (2_048, 0, 40), (4_096, 0, 40), (8_192, 0, 40), (16_384, 0, 40)]),
        stats(
            seconds: 12,
            [
                "CREATE": 200, "ENTRYLK": 410, "FINODELK": 400, "FLUSH": 200, "FXATTROP": 400,
                "LOOKUP": 1_040, "MKDIR": 5, "OPENDIR": 4, "RELEASE": 200, "RELEASEDIR": 4,
                "WRITE": 200,
            ], [(1_024, 0, 40), (2_048, 0, 40), (4_096, 0, 40), (8_192, 0, 40), (16_384, 0, 40)]),
    ]

    /// Small files with `metadata-cache`.
    static let smallCached = [
        stats(
            seconds: 12,
            [
                "CI_IATT": 1, "CREATE": 200, "ENTRYLK": 410, "FINODELK": 400, "FLUSH": 281,
                "FXATTROP": 400, "LOOKUP": 615, "MKDIR": 5, "OPEN": 81, "OPENDIR": 4,
                "RELEASE": 281, "RELEASEDIR": 4, "UPCALL": 1, "WRITE": 200,
            ], [(1_024, 0, 40), (2_048, 0, 40), (4_096, 0, 40), (8_192, 0, 40), (16_384, 0, 40)]),
        stats(
            seconds: 12,
            [
                "CI_IATT": 1, "CREATE": 200, "ENTRYLK": 410, "FINODELK": 400, "FLUSH": 281,
                "FXATTROP": 400, "LOOKUP": 615, "MKDIR": 5, "OPEN": 81, "OPENDIR": 4, "READ": 81,
                "READDIRP": 8, "RELEASE": 281, "RELEASEDIR": 4, "UPCALL": 1, "WRITE": 200,
            ], [(1_024, 40, 40), (2_048, 40, 40), (4_096, 0, 40), (8_192, 0, 40), (16_384, 1, 40)]),
        stats(
            seconds: 12,
            [
                "CI_IATT": 1, "CREATE": 200, "ENTRYLK": 410, "FINODELK": 400, "FLUSH": 281,
                "FXATTROP": 400, "LOOKUP": 615, "MKDIR": 5, "OPEN": 81, "OPENDIR": 4,
                "RELEASE": 281, "RELEASEDIR": 4, "UPCALL": 1, "WRITE": 200,
            ], [(1_024, 0, 40), (2_048, 0, 40), (4_096, 0, 40), (8_192, 0, 40), (16_384, 0, 40)]),
    ]

    /// Only the creation of the small files.
    static let creates = [
        stats(
            seconds: 2,
            [
                "CREATE": 200, "ENTRYLK": 410, "FINODELK": 400, "FLUSH": 200, "FXATTROP": 400,
                "LOOKUP": 210, "MKDIR": 5, "RELEASE": 200, "WRITE": 200,
            ], [(1_024, 0, 40), (2_048, 0, 40), (4_096, 0, 40), (8_192, 0, 40), (16_384, 0, 40)]),
        stats(
            seconds: 2,
            [
                "CREATE": 200, "ENTRYLK": 410, "FINODELK": 400, "FLUSH": 200, "FXATTROP": 400,
                "LOOKUP": 210, "MKDIR": 5, "RELEASE": 200, "WRITE": 200,
            ], [(1_024, 0, 40), (2_048, 0, 40), (4_096, 0, 40), (8_192, 0, 40), (16_384, 0, 40)]),
        stats(
            seconds: 2,
            [
                "CREATE": 200, "ENTRYLK": 410, "FINODELK": 400, "FLUSH": 200, "FXATTROP": 400,
                "LOOKUP": 210, "MKDIR": 5, "RELEASE": 200, "WRITE": 200,
            ], [(1_024, 0, 40), (2_048, 0, 40), (4_096, 0, 40), (8_192, 0, 40), (16_384, 0, 40)]),
    ]

    /// Random I/O in one file with the default options.
    static let image = [
        stats(
            seconds: 1,
            [
                "FINODELK": 2, "FLUSH": 1, "FSYNC": 80, "FXATTROP": 6, "LOOKUP": 2, "OPEN": 1,
                "RELEASE": 1, "WRITE": 800,
            ],
            [
                (4_096, 0, 179), (8_192, 0, 151), (16_384, 0, 153), (32_768, 0, 162),
                (65_536, 0, 155),
            ]),
        stats(
            seconds: 1,
            [
                "FINODELK": 2, "FLUSH": 1, "FSYNC": 80, "FXATTROP": 6, "LOOKUP": 2, "OPEN": 1,
                "RELEASE": 1, "WRITE": 800,
            ],
            [
                (4_096, 0, 179), (8_192, 0, 151), (16_384, 0, 153), (32_768, 0, 162),
                (65_536, 0, 155),
            ]),
        stats(
            seconds: 1,
            [
                "FINODELK": 2, "FLUSH": 1, "FSYNC": 80, "FXATTROP": 6, "LOOKUP": 2, "OPEN": 1,
                "READ": 800, "RELEASE": 1, "WRITE": 800,
            ],
            [
                (4_096, 157, 179), (8_192, 154, 151), (16_384, 157, 153), (32_768, 170, 162),
                (65_536, 162, 155),
            ]),
    ]

    /// Random I/O with `virt`.
    static let imageSharded = [
        stats(
            seconds: 1,
            [
                "FINODELK": 2, "FLUSH": 1, "FSTAT": 2, "FSYNC": 140, "FXATTROP": 2, "LOOKUP": 3,
                "OPEN": 1, "READ": 800, "RELEASE": 1, "WRITE": 800,
            ],
            [
                (4_096, 157, 179), (8_192, 154, 151), (16_384, 157, 153), (32_768, 170, 162),
                (65_536, 162, 155),
            ]),
        stats(
            seconds: 1,
            [
                "FINODELK": 2, "FLUSH": 1, "FSYNC": 140, "FXATTROP": 2, "LOOKUP": 3, "OPEN": 1,
                "RELEASE": 1, "WRITE": 800,
            ],
            [
                (4_096, 0, 179), (8_192, 0, 151), (16_384, 0, 153), (32_768, 0, 162),
                (65_536, 0, 155),
            ]),
        stats(
            seconds: 1,
            [
                "FINODELK": 2, "FLUSH": 1, "FSYNC": 140, "FXATTROP": 2, "LOOKUP": 3, "OPEN": 1,
                "RELEASE": 1, "WRITE": 800,
            ],
            [
                (4_096, 0, 179), (8_192, 0, 151), (16_384, 0, 153), (32_768, 0, 162),
                (65_536, 0, 155),
            ]),
    ]

    /// Sequential I/O with the default options.
    static let large = [
        stats(
            seconds: 4,
            [
                "CREATE": 1, "ENTRYLK": 2, "FINODELK": 2, "FLUSH": 2, "FSYNC": 1, "FXATTROP": 2,
                "LOOKUP": 4, "OPEN": 1, "RELEASE": 2, "WRITE": 1_536,
            ], [(131_072, 0, 1_536)]),
        stats(
            seconds: 4,
            [
                "CREATE": 1, "ENTRYLK": 2, "FINODELK": 2, "FLUSH": 2, "FSYNC": 1, "FXATTROP": 2,
                "LOOKUP": 4, "OPEN": 1, "READ": 1_536, "RELEASE": 2, "WRITE": 1_536,
            ], [(131_072, 1_536, 1_536)]),
        stats(
            seconds: 4,
            [
                "CREATE": 1, "ENTRYLK": 2, "FINODELK": 2, "FLUSH": 2, "FSYNC": 1, "FXATTROP": 2,
                "LOOKUP": 4, "OPEN": 1, "RELEASE": 2, "WRITE": 1_536,
            ], [(131_072, 0, 1_536)]),
    ]

    /// Sequential I/O with `virt`.
    static let largeSharded = [
        stats(
            seconds: 4,
            [
                "CREATE": 1, "ENTRYLK": 34, "FINODELK": 8, "FLUSH": 2, "FSYNC": 3,
                "FXATTROP": 1_546, "LOOKUP": 49, "MKNOD": 2, "OPEN": 1, "RELEASE": 2,
                "WRITE": 1_536,
            ], [(131_072, 0, 1_536)]),
        stats(
            seconds: 4,
            [
                "CREATE": 1, "ENTRYLK": 35, "FINODELK": 8, "FLUSH": 2, "FSYNC": 3,
                "FXATTROP": 1_546, "LOOKUP": 49, "MKNOD": 2, "OPEN": 1, "READ": 512, "RELEASE": 2,
                "WRITE": 1_536,
            ], [(131_072, 512, 1_536)]),
        stats(
            seconds: 4,
            [
                "CREATE": 1, "ENTRYLK": 35, "FINODELK": 8, "FLUSH": 2, "FSYNC": 3,
                "FXATTROP": 1_546, "LOOKUP": 49, "MKNOD": 2, "OPEN": 1, "READ": 1_024, "RELEASE": 2,
                "WRITE": 1_536,
            ], [(131_072, 1_024, 1_536)]),
    ]

    /// Each block is its size, reads and writes.
    static func stats(seconds: Int, _ hits: [String: Int], _ blocks: [(UInt64, UInt64, UInt64)])
        -> ProfileStats
    {
        ProfileStats(
            duration: "\(seconds)", dataRead: "0", dataWritten: "0", interval: "-1", latency: 0,
            calls: hits.mapValues {
                ProfileCall(
                    hits: "\($0)", average: "0", shortest: "0", longest: "0", percentage: "0")
            },
            blocks: blocks.map { ProfileBlocks(size: $0.0, reads: $0.1, writes: $0.2) })
    }
}
