// swift-tools-version: 6.2
import PackageDescription

// Baselines for the GET /v1/volumes/NAME and GETSPEC benchmarks (Tests/bench/run). This is a
// separate package so that other builds skip it.
let package = Package(
    name: "bare",
    dependencies: [
        .package(
            url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.1", traits: []),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
    ],
    targets: [
        .executableTarget(
            name: "bare-http",
            dependencies: [.product(name: "Hummingbird", package: "hummingbird")]),
        .executableTarget(
            name: "bare-rpc",
            dependencies: [
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ]),
    ])
