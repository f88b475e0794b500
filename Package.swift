// swift-tools-version: 6.2
import PackageDescription

// Layers, lowest first; an import points to a lower layer (docs/architecture.md):
//   0 values, 1 cores, 2 machinery, 3 contracts, 4 services, 5 programs.

let strict: [SwiftSetting] = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    .treatAllWarnings(as: .error),
]

let argumentParser = Target.Dependency.product(
    name: "ArgumentParser", package: "swift-argument-parser")
let collections = Target.Dependency.product(
    name: "HashTreeCollections", package: "swift-collections")
let crypto = Target.Dependency.product(name: "Crypto", package: "swift-crypto")
let grpc = Target.Dependency.product(name: "GRPCCore", package: "grpc-swift-2")
let grpcNIO = Target.Dependency.product(
    name: "GRPCNIOTransportHTTP2Posix", package: "grpc-swift-nio-transport")
let grpcProtobuf = Target.Dependency.product(
    name: "GRPCProtobuf", package: "grpc-swift-protobuf")
let httpClient = Target.Dependency.product(name: "AsyncHTTPClient", package: "async-http-client")
let hummingbird = Target.Dependency.product(name: "Hummingbird", package: "hummingbird")
let hummingbirdCore = Target.Dependency.product(
    name: "HummingbirdCore", package: "hummingbird")
let httpTypes = Target.Dependency.product(name: "HTTPTypes", package: "swift-http-types")
let hummingbirdTLS = Target.Dependency.product(name: "HummingbirdTLS", package: "hummingbird")
let jwt = Target.Dependency.product(name: "JWTKit", package: "jwt-kit")
let lifecycle = Target.Dependency.product(
    name: "ServiceLifecycle", package: "swift-service-lifecycle")
let log = Target.Dependency.product(name: "Logging", package: "swift-log")
let asn1 = Target.Dependency.product(name: "SwiftASN1", package: "swift-asn1")
let coreMetrics = Target.Dependency.product(name: "CoreMetrics", package: "swift-metrics")
let signals = Target.Dependency.product(
    name: "UnixSignals", package: "swift-service-lifecycle")
let metrics = Target.Dependency.product(name: "Metrics", package: "swift-metrics")
let nio = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioEmbedded = Target.Dependency.product(name: "NIOEmbedded", package: "swift-nio")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let nioHPACK = Target.Dependency.product(name: "NIOHPACK", package: "swift-nio-http2")
let nioHTTP2 = Target.Dependency.product(name: "NIOHTTP2", package: "swift-nio-http2")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let nioTLS = Target.Dependency.product(name: "NIOSSL", package: "swift-nio-ssl")
let protobuf = Target.Dependency.product(name: "SwiftProtobuf", package: "swift-protobuf")
let subprocess = Target.Dependency.product(name: "Subprocess", package: "swift-subprocess")
let systemPackage = Target.Dependency.product(name: "SystemPackage", package: "swift-system")
let toml = Target.Dependency.product(name: "TOMLKit", package: "TOMLKit")
let x509 = Target.Dependency.product(name: "X509", package: "swift-certificates")

/// A shim or a system library that Swift cannot import by itself.
func system(_ name: String, pkgConfig: String, apt: String) -> Target {
    .systemLibrary(
        name: name, path: "Sources/Shared/Machinery/\(name)", pkgConfig: pkgConfig,
        providers: [.apt([apt])])
}

func shim(_ name: String) -> Target {
    .target(name: name, path: "Sources/Shared/Machinery/\(name)")
}

func library(
    _ name: String, path: String, _ dependencies: [Target.Dependency], exclude: [String] = [],
    resources: [Resource]? = nil
) -> Target {
    .target(
        name: name, dependencies: dependencies, path: path, exclude: exclude, resources: resources,
        swiftSettings: strict)
}

// One function for each layer of Sources/Shared.

func value(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    library(name, path: "Sources/Shared/Values/\(name)", dependencies)
}

func core(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
    library(name, path: "Sources/Shared/Cores/\(name)", dependencies)
}

func machinery(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    library(name, path: "Sources/Shared/Machinery/\(name)", dependencies)
}

func contract(
    _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = []
) -> Target {
    library(name, path: "Sources/Shared/Contracts/\(name)", dependencies, exclude: exclude)
}

/// `exclude`: the folders of its API and commands, where it has some.
func feature(
    _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = [],
    resources: [Resource]? = nil
) -> Target {
    library(
        name, path: "Sources/Features/\(name)", dependencies, exclude: exclude, resources: resources
    )
}

/// A part that cannot be switched off. Each subject has API and Commands targets of its own.
func builtIn(_ name: String, _ dependencies: [Target.Dependency], subjects: [String]) -> Target {
    library(
        name, path: "Sources/Shared/\(name)", dependencies,
        exclude: subjects.flatMap { ["\($0)/API", "\($0)/Commands"] })
}

/// `owner` is the name of a feature, or a path below Sources.
func directory(of owner: String) -> String {
    owner.contains("/") ? "Sources/\(owner)" : "Sources/Features/\(owner)"
}

/// Everything that only `program` does.
func service(
    _ name: String, of program: String, _ dependencies: [Target.Dependency],
    resources: [Resource]? = nil
) -> Target {
    library(name, path: "Sources/\(program)/Service", dependencies, resources: resources)
}

/// What the commands of `program` share.
func client(
    _ name: String, of program: String, _ dependencies: [Target.Dependency]
) -> Target {
    library(name, path: "Sources/\(program)/Client", dependencies)
}

/// What the routes of `feature` take and answer, for gd2-rest and glustercli.
func featureAPI(
    _ name: String, of feature: String, _ dependencies: [Target.Dependency] = []
) -> Target {
    library(name, path: "\(directory(of: feature))/API", dependencies)
}

/// The commands that `feature` adds to glustercli. They don't import the feature itself, which
/// would link code of the daemons. The feature's own target excludes the folder.
func featureCommands(
    _ name: String, of feature: String, _ dependencies: [Target.Dependency] = []
) -> Target {
    library(
        name, path: "\(directory(of: feature))/Commands",
        dependencies + ["CLIClient", "GD2Error", "GlusterModel", "RESTAPI", argumentParser])
}

/// A list of what features bring: one file of Sources/Features.
func featureList(
    _ name: String, of file: String, _ dependencies: [Target.Dependency]
) -> Target {
    let entries = [
        "Bitrot", "BlockVolumes", "BrickDetails", "Commands.swift", "Devices", "Features.swift",
        "GeoReplication", "GlusterdImport", "Hooks", "Locks", "Profile", "Quota", "Reattach",
        "Rollout", "Snapshots", "Statedump",
    ]
    return .target(
        name: name, dependencies: dependencies, path: "Sources/Features",
        exclude: entries.filter { $0 != file }, sources: [file], swiftSettings: strict)
}

/// The commands of `program`, a folder for each noun and a file for each verb.
func commands(
    _ name: String, of program: String, _ dependencies: [Target.Dependency]
) -> Target {
    library(name, path: "Sources/\(program)/Commands", dependencies)
}

/// What `program` does when it is called as `gluster`.
func glusterFront(
    _ name: String, of program: String, _ dependencies: [Target.Dependency]
) -> Target {
    library(name, path: "Sources/\(program)/Gluster", dependencies)
}

func program(
    _ name: String, _ dependencies: [Target.Dependency], linkerSettings: [LinkerSetting] = []
) -> Target {
    .executableTarget(
        name: name, dependencies: dependencies + [argumentParser],
        path: "Sources/\(name)/Program", swiftSettings: strict,
        linkerSettings: linkerSettings + compactRelocations)
}

/// Relocations as a bitmap take a tenth, and all of them are read when a program starts
/// (docs/decisions/release-builds.md). ld.lld is the toolchain's own.
let compactRelocations: [LinkerSetting] = [
    .unsafeFlags(
        ["-use-ld=lld", "-Xlinker", "-z", "-Xlinker", "pack-relative-relocs"],
        .when(configuration: .release))
]

/// For a program that ends at once: loading the shared runtime is a third of its time, moving it to
/// a random address a quarter of the rest. The daemons share it, and are moved
/// (docs/decisions/release-builds.md).
let staticRuntime: [LinkerSetting] = [
    .unsafeFlags(
        [
            "-static-stdlib", "-Xlinker", "-l_FoundationCollections", "-Xlinker",
            "-l_FoundationCShims", "-Xclang-linker", "-no-pie",
        ],
        .when(configuration: .release))
]

/// `folder` mirrors that of the sources.
func tests(
    _ name: String, in folder: String? = nil, _ dependencies: [Target.Dependency],
    exclude: [String] = []
) -> Target {
    .testTarget(
        name: name, dependencies: dependencies,
        path: (["Tests", folder, name] as [String?]).compactMap(\.self).joined(separator: "/"),
        exclude: exclude, swiftSettings: strict)
}

/// Part of gd2-rest itself, so that page and API are always of the same version.
let webPage = [
    "index.html", "style.css", "api.js", "app.js", "change.js", "cluster.js", "dom.js", "volume.js",
].map { Resource.embedInCode("Web/Page/\($0)") }

let package = Package(
    name: "gd2",
    products: [
        .library(name: "GD2Client", targets: ["GD2Client"]),
        .executable(name: "gd2-store", targets: ["gd2-store"]),
        .executable(name: "gd2-rest", targets: ["gd2-rest"]),
        .executable(name: "gd2-pmap", targets: ["gd2-pmap"]),
        .executable(name: "gd2-brickd", targets: ["gd2-brickd"]),
        .executable(name: "glustercli", targets: ["glustercli"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-asn1", from: "1.5.0"),
        .package(url: "https://github.com/apple/swift-certificates", from: "1.21.1"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-crypto", from: "4.5.2"),
        .package(url: "https://github.com/apple/swift-http-types", from: "1.0.0"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-metrics", from: "2.13.0"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-http2", from: "1.46.0"),
        .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.6"),
        .package(url: "https://github.com/apple/swift-protobuf", from: "1.39.0"),
        .package(url: "https://github.com/apple/swift-system", from: "1.5.0"),
        .package(url: "https://github.com/grpc/grpc-swift-2", from: "2.4.3"),
        .package(url: "https://github.com/grpc/grpc-swift-nio-transport", from: "2.9.2"),
        .package(url: "https://github.com/grpc/grpc-swift-protobuf", from: "2.4.1"),
        .package(
            url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.1", traits: []),
        .package(url: "https://github.com/LebJe/TOMLKit", from: "0.6.0"),
        .package(url: "https://github.com/swift-server/async-http-client", from: "1.37.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
        .package(
            url: "https://github.com/swiftlang/swift-subprocess", from: "1.0.2", traits: []),
        .package(url: "https://github.com/vapor/jwt-kit", from: "5.7.1"),
    ],
    targets: [
        // 0 values
        value("GD2Error"),
        value("GlusterModel"),
        value("Hexadecimal"),
        value("MetricText"),
        value("TextLines"),
        value("Volfile", ["TextLines"]),
        value("XDR"),

        // 1 cores
        core("CARotation", ["GlusterModel"]),
        core("BrickSupervision", ["GlusterModel"]),
        core("Copies", ["GlusterModel"]),
        core("GlusterXDR", ["GlusterModel", "XDR"]),
        core("Health", ["GlusterModel"]),
        core("Membership", ["GlusterModel"]),
        core("OldTopology", ["GlusterModel"]),
        core("Placement", ["GlusterModel"]),
        core("Portmap", ["GlusterModel"]),
        core("Roles", ["GlusterModel"]),
        core("StoreSchema", ["GlusterModel"]),
        core("SunRPC", ["XDR"]),
        core("Transaction", ["GD2Error", "GlusterModel"]),
        core("Volgen", ["GlusterModel", "Volfile", "VolumeOptions"]),
        core("VolumeOptions", ["GlusterModel", "TextLines"]),

        // 2 machinery
        shim("CLinux"),
        shim("CXlator"),
        system("CCap", pkgConfig: "libcap", apt: "libcap-dev"),
        system("COpenSSL", pkgConfig: "openssl", apt: "libssl-dev"),
        system("CSystemd", pkgConfig: "libsystemd", apt: "libsystemd-dev"),
        system("CZlib", pkgConfig: "zlib", apt: "zlib1g-dev"),
        machinery(
            "Daemon",
            [
                "CCap", "CLinux", "CSystemd", "GlusterModel", "Listening", "MetricText",
                "TextLines",
                argumentParser, coreMetrics, lifecycle, log, metrics, nio, nioHTTP1, nioPosix,
                signals, toml,
            ]),
        machinery("BrickNames", ["CLinux", "GlusterModel", "SystemCalls"]),
        machinery("DurableFile"),
        machinery(
            "Certificates",
            [
                "DurableFile", "GlusterModel", "Hexadecimal", "Networks", asn1, crypto, x509,
            ]),
        machinery(
            "EtcdProcess",
            [
                "CLinux", "Certificates", "DurableFile", "GlusterModel", "HelperProgram",
                "TextLines", asn1, x509,
            ]),
        machinery("EventLoopTasks", [nio, nioPosix]),
        machinery("Firewalld", ["CSystemd", "Polling"]),
        machinery("GlusterPKI", ["Certificates", asn1, x509]),
        machinery("HelperProgram", [subprocess, systemPackage]),
        machinery("Listening", [log, nio, nioPosix]),
        machinery(
            "LocalGRPC",
            [
                "EventLoopTasks", "GD2Error", "Listening", "Traces", grpc, grpcNIO, lifecycle, log,
                nio, nioHPACK, nioHTTP2, nioPosix,
            ]),
        machinery("GlusterInstallation"),
        machinery("GlusterdProcess"),
        machinery("Networks", ["GlusterModel"]),
        machinery("QuotaMarks", ["CLinux", "DurableFile", "GlusterModel", "SystemCalls"]),
        machinery("LocalSocket", ["CLinux", "Polling", nioPosix]),
        machinery("Polling", ["CLinux"]),
        machinery(
            "Processes",
            ["CLinux", "CSystemd", "Polling", "SystemCalls", "TextLines", nio, nioPosix]),
        machinery(
            "RPCTransport",
            [
                "EventLoopTasks", "Listening", "SunRPC", "XDR", coreMetrics, lifecycle, log, nio,
                nioPosix,
            ]),
        machinery("ServiceClock", ["EventLoopTasks"]),
        machinery("SystemCalls", [log]),
        machinery("Traces", ["GlusterModel"]),
        machinery(
            "XlatorTables",
            [
                "CXlator", "DurableFile", "GlusterInstallation", "GlusterModel", "HelperProgram",
                "Hexadecimal", "VolumeOptions", crypto,
            ]),

        // 3 contracts
        contract("EtcdAPI", [grpc, grpcProtobuf, protobuf], exclude: ["proto"]),
        contract(
            "StoreAPI",
            [
                "CARotation", "EtcdAPI", "EventLoopTasks", "GD2Error", "GlusterModel",
                "Hexadecimal", "LocalGRPC", "Networks", "StoreSchema", "Traces", crypto, grpc,
                grpcNIO, grpcProtobuf, lifecycle, log, protobuf,
            ], exclude: ["Wire/store.proto"]),
        contract(
            "StoreMirror",
            [
                "DurableFile", "EventLoopTasks", "GlusterModel", "Hexadecimal", "Networks",
                "ServiceClock", "StoreAPI", "XDR", collections, crypto, lifecycle, log,
            ]),
        contract("StoreTesting", ["GlusterModel", "StoreAPI"]),
        contract("NodeAPI", ["StoreAPI", grpc, grpcProtobuf, protobuf], exclude: ["node.proto"]),
        contract(
            "BrickAPI",
            [
                "GD2Error", "GlusterModel", "LocalGRPC", "Transaction", grpc, grpcNIO,
                grpcProtobuf, lifecycle, protobuf,
            ],
            exclude: ["brickd.proto"]),
        contract(
            "PmapAPI",
            [
                "GD2Error", "GlusterModel", "LocalGRPC", grpc, grpcNIO, grpcProtobuf, lifecycle,
                protobuf,
            ],
            exclude: ["pmap.proto"]),
        contract(
            "GD2Client",
            [
                "GD2Error", "GlusterModel", "HelperProgram", "Hexadecimal", "RESTAPI", "TextLines",
                "Traces",
                crypto, httpClient, jwt, nio, nioHTTP1, nioPosix, nioTLS,
            ]),
        contract(
            "Disks", ["CLinux", "Feature", "GD2Error", "ServiceClock", "SystemCalls", "TextLines"]),
        contract("RESTAPI", ["GD2Error", "GlusterModel"]),
        contract(
            "Feature",
            [
                "GD2Error", "GlusterModel", "MetricText", "RESTAPI", "Roles", "ServiceClock",
                "StoreSchema", "TextLines", "Transaction", "Volfile", "Volgen", log,
            ]),

        // Heal, rebalance and the removal of bricks
        featureAPI("SelfHealAPI", of: "Shared/VolumeData/SelfHeal"),
        featureAPI("RebalanceAPI", of: "Shared/VolumeData/Rebalance"),
        builtIn(
            "VolumeData",
            [
                "BrickNames", "CLinux", "Copies", "EventLoopTasks", "Feature", "GD2Error",
                "GlusterModel", "MetricText", "Placement", "Processes", "RESTAPI", "RebalanceAPI",
                "Roles", "SelfHealAPI", "StoreSchema", "SystemCalls", "TextLines", "Volfile",
                "Volgen", nio,
            ], subjects: ["Rebalance", "SelfHeal"]),

        // Features
        featureAPI("BitrotAPI", of: "Bitrot"),
        feature(
            "Bitrot",
            [
                "BitrotAPI", "CLinux", "EventLoopTasks", "Feature", "GD2Error", "GlusterModel",
                "RESTAPI", "Roles", "ServiceClock", "StoreSchema", "SystemCalls", "Volfile",
                "Volgen", nio,
            ], exclude: ["API", "Commands"]),
        featureAPI("QuotaAPI", of: "Quota"),
        feature(
            "Quota",
            [
                "CLinux", "DurableFile", "EventLoopTasks", "Feature", "GD2Error", "GlusterModel",
                "GlusterXDR",
                "MetricText", "QuotaAPI", "QuotaMarks", "RESTAPI", "StoreSchema", "SystemCalls",
                "Volfile",
                "Volgen", nio,
            ], exclude: ["API", "Commands"]),
        featureAPI("GeoReplicationAPI", of: "GeoReplication"),
        feature(
            "GeoReplication",
            [
                "CLinux", "DurableFile", "EventLoopTasks", "Feature", "GD2Error",
                "GeoReplicationAPI", "GlusterModel", "RESTAPI", "Roles", "StoreSchema",
                "SystemCalls", "TextLines", "Volfile", "Volgen", nio,
            ], exclude: ["API", "Commands"],
            resources: [.embedInCode("Gsyncd/login.py"), .embedInCode("Gsyncd/sitecustomize.py")]),
        featureAPI("SnapshotsAPI", of: "Snapshots", ["RESTAPI"]),
        feature(
            "Snapshots",
            [
                "CLinux", "Disks", "Feature", "GD2Error", "GlusterModel", "RESTAPI", "Roles",
                "SnapshotsAPI", "StoreSchema", "SystemCalls", "TextLines", "Transaction", "Volfile",
                "Volgen", nioPosix,
            ], exclude: ["API", "Commands"]),
        featureAPI("DevicesAPI", of: "Devices"),
        feature(
            "Devices",
            [
                "CLinux", "DevicesAPI", "Disks", "EventLoopTasks", "Feature", "GD2Error",
                "GlusterModel", "MetricText", "Placement", "RESTAPI", "StoreSchema", "SystemCalls",
                "TextLines", nio,
            ], exclude: ["API", "Commands"]),
        featureAPI("BlockVolumesAPI", of: "BlockVolumes"),
        feature(
            "BlockVolumes",
            [
                "BlockVolumesAPI", "CLinux", "Disks", "EventLoopTasks", "Feature", "GD2Error",
                "GlusterModel", "Processes", "RESTAPI", "StoreSchema", "SystemCalls", "TextLines",
                "Transaction", nio,
            ], exclude: ["API", "Commands"]),
        featureAPI("RolloutAPI", of: "Rollout"),
        feature(
            "Rollout",
            [
                "Feature", "GD2Error", "GlusterModel", "RESTAPI", "RolloutAPI", "StoreSchema",
                "TextLines",
            ],
            exclude: ["API", "Commands"]),
        featureAPI("ReattachAPI", of: "Reattach"),
        feature(
            "Reattach", ["Feature", "GD2Error", "GlusterModel", "RESTAPI", "ReattachAPI"],
            exclude: ["API", "Commands"]),
        featureAPI("ProfileAPI", of: "Profile"),
        feature(
            "Profile", ["Feature", "GD2Error", "GlusterModel", "ProfileAPI", "RESTAPI"],
            exclude: ["API", "Commands"]),
        featureAPI("BrickDetailsAPI", of: "BrickDetails"),
        feature(
            "BrickDetails",
            [
                "BrickDetailsAPI", "BrickNames", "EventLoopTasks", "Feature", "GD2Error",
                "GlusterModel", "SystemCalls", nio,
            ],
            exclude: ["API", "Commands"]),
        featureAPI("GlusterdImportAPI", of: "GlusterdImport", ["RESTAPI"]),
        feature(
            "GlusterdImport",
            [
                "CLinux", "Disks", "DurableFile", "EventLoopTasks", "Feature", "GD2Error",
                "GlusterModel", "GlusterdImportAPI", "GlusterdProcess", "Hexadecimal", "Processes",
                "QuotaMarks", "RESTAPI", "StoreSchema", "SystemCalls", "TextLines", "Transaction",
                "Volfile", crypto, nio,
            ], exclude: ["API", "Commands"]),
        feature("Hooks", ["DurableFile", "Feature", "GlusterModel", "SystemCalls", nioPosix]),
        featureAPI("LocksAPI", of: "Locks"),
        feature(
            "Locks", ["CLinux", "Feature", "GD2Error", "GlusterModel", "LocksAPI", "RESTAPI"],
            exclude: ["API", "Commands"]),
        featureAPI("StatedumpAPI", of: "Statedump"),
        feature(
            "Statedump",
            ["Feature", "GD2Error", "GlusterModel", "RESTAPI", "StatedumpAPI", "SystemCalls"],
            exclude: ["API", "Commands"]),
        featureList(
            "Features", of: "Features.swift",
            [
                "Bitrot", "BlockVolumes", "BrickDetails", "Devices", "Feature", "GeoReplication",
                "GlusterdImport", "Hooks", "Locks", "Profile", "Quota", "Reattach", "Rollout",
                "Snapshots", "Statedump", "StoreSchema", "VolumeData",
            ]),

        // 4 services
        service(
            "BrickService", of: "gd2-brickd",
            [
                "BrickAPI", "BrickSupervision", "CLinux", "Daemon", "Disks", "DurableFile",
                "EventLoopTasks", "Feature", "Firewalld", "GD2Error", "GlusterInstallation",
                "GlusterModel", "GlusterPKI", "GlusterXDR", "Hexadecimal", "LocalGRPC",
                "MetricText", "Networks", "Polling", "Processes", "RESTAPI", "ServiceClock",
                "StoreAPI", "StoreMirror", "StoreSchema", "SunRPC", "SystemCalls", "TextLines",
                "Traces", "Transaction", "Volfile", "Volgen", "VolumeOptions", "XlatorTables",
                crypto, grpc, lifecycle, log, nio, nioPosix, protobuf,
            ]),
        client(
            "CLIClient", of: "glustercli",
            [
                "DurableFile", "GD2Client", "GD2Error", "GlusterModel", "RESTAPI", "TextLines",
                "Traces",
                argumentParser, signals,
            ]),
        featureCommands("BitrotCommands", of: "Bitrot", ["BitrotAPI"]),
        featureCommands("SelfHealCommands", of: "Shared/VolumeData/SelfHeal", ["SelfHealAPI"]),
        featureCommands("QuotaCommands", of: "Quota", ["QuotaAPI"]),
        featureCommands(
            "GeoReplicationCommands", of: "GeoReplication", ["GeoReplicationAPI"]),
        featureCommands("SnapshotsCommands", of: "Snapshots", ["SnapshotsAPI"]),
        featureCommands("BlockVolumesCommands", of: "BlockVolumes", ["BlockVolumesAPI"]),
        featureCommands("RolloutCommands", of: "Rollout", ["RolloutAPI"]),
        featureCommands("DevicesCommands", of: "Devices", ["DevicesAPI", "ReattachAPI"]),
        featureCommands("ReattachCommands", of: "Reattach", ["ReattachAPI"]),
        featureCommands("RebalanceCommands", of: "Shared/VolumeData/Rebalance", ["RebalanceAPI"]),
        featureCommands("ProfileCommands", of: "Profile", ["ProfileAPI"]),
        featureCommands(
            "BrickDetailsCommands", of: "BrickDetails", ["BrickDetailsAPI", "RebalanceAPI"]),
        featureCommands(
            "GlusterdImportCommands", of: "GlusterdImport", ["GlusterdImportAPI"]),
        featureCommands("LocksCommands", of: "Locks", ["LocksAPI"]),
        featureCommands("StatedumpCommands", of: "Statedump", ["StatedumpAPI"]),
        featureList(
            "FeatureCommands", of: "Commands.swift",
            [
                "BitrotCommands", "BlockVolumesCommands", "BrickDetailsCommands", "CLIClient",
                "DevicesCommands", "GeoReplicationCommands", "GlusterdImportCommands",
                "LocksCommands", "ProfileCommands", "QuotaCommands", "ReattachCommands",
                "RebalanceCommands", "RolloutCommands", "SelfHealCommands", "SnapshotsCommands",
                "StatedumpCommands", argumentParser,
            ]),
        commands(
            "CLICommands", of: "glustercli",
            [
                "CLIClient", "FeatureCommands", "GD2Error", "GlusterModel", "HelperProgram",
                "RESTAPI", "TextLines", argumentParser,
            ]),
        glusterFront(
            "GlusterFront", of: "glustercli",
            [
                "BrickDetailsAPI", "CLIClient", "CLICommands", "GD2Error", "GeoReplicationAPI",
                "GlusterInstallation", "GlusterModel", "GlusterdProcess", "ProfileAPI",
                "ProfileCommands", "QuotaAPI", "QuotaCommands", "RESTAPI", "RebalanceAPI",
                "RebalanceCommands", "SelfHealAPI", "SnapshotsAPI", argumentParser,
            ]),
        service(
            "PmapService", of: "gd2-pmap",
            [
                "BrickAPI", "CLinux", "COpenSSL", "Daemon", "Feature", "GD2Error",
                "GlusterInstallation", "GlusterModel", "GlusterXDR", "Hexadecimal", "LocalGRPC",
                "LocalSocket", "Networks", "OldTopology", "PmapAPI", "Polling", "Portmap",
                "RPCTransport", "ServiceClock", "StoreAPI", "StoreMirror", "StoreSchema", "Volfile",
                "Volgen",
                "VolumeOptions", "XDR", crypto, grpc, lifecycle, log, nio, nioPosix, protobuf,
            ]),
        service(
            "RESTService", of: "gd2-rest",
            [
                "BrickAPI", "CZlib", "Daemon", "DurableFile", "EventLoopTasks", "Feature",
                "GD2Error", "GlusterModel", "Health", "Hexadecimal", "Listening", "LocalGRPC",
                "LocalSocket",
                "Membership", "MetricText", "Networks", "OldTopology", "Placement", "PmapAPI",
                "RESTAPI", "Roles", "VolumeData",
                "ServiceClock", "StoreAPI", "StoreMirror", "StoreSchema", "Traces", "Transaction",
                "VolumeOptions", "XlatorTables", asn1, crypto, httpClient, httpTypes, hummingbird,
                hummingbirdCore, hummingbirdTLS, jwt, lifecycle, log, metrics, nio, nioHTTP1,
                nioPosix, nioTLS, x509,
            ], resources: webPage),
        service(
            "StoreService", of: "gd2-store",
            [
                "CARotation", "BrickAPI", "Certificates", "Daemon", "DurableFile", "EtcdAPI",
                "EtcdProcess", "EventLoopTasks", "GD2Error", "GlusterModel", "HelperProgram",
                "Hexadecimal",
                "Listening", "LocalGRPC", "Membership", "Networks", "NodeAPI", "ServiceClock",
                "StoreAPI", "StoreMirror",
                "StoreSchema", asn1, crypto, grpc, grpcNIO, lifecycle, log, metrics, nio, nioPosix,
                nioTLS, protobuf, x509,
            ]),

        // 5 programs
        program(
            "gd2-store",
            [
                "Daemon", "EtcdProcess", "Features", "GlusterModel", "StoreAPI", "StoreSchema",
                "StoreService",
            ]),
        program("gd2-rest", ["Daemon", "Features", "GlusterModel", "RESTService"]),
        program(
            "glustercli", ["CLIClient", "CLICommands", "GD2Error", "GlusterFront"],
            linkerSettings: staticRuntime),
        program("gd2-pmap", ["Daemon", "Features", "GlusterModel", "PmapService"]),
        program(
            "gd2-brickd", ["BrickService", "Daemon", "Feature", "Features", "GlusterModel"]),

        // Tests
        .executableTarget(
            name: "gd2-other-build",
            dependencies: [
                "BrickService", "Daemon", "Features", "GlusterModel", "PmapService", "RESTService",
                "StoreAPI",
                "StoreSchema", "StoreService", argumentParser, lifecycle, log,
            ], path: "Tests/OtherBuild", swiftSettings: strict),
        .executableTarget(
            name: "gd2-bench-calls",
            dependencies: [
                "BrickAPI", "EventLoopTasks", "GlusterModel", "StoreAPI", "StoreSchema",
            ], path: "Tests/bench/calls", swiftSettings: strict),
        .executableTarget(
            name: "gd2-scale-nodes",
            dependencies: [
                "Certificates", "EtcdAPI", "EventLoopTasks", "GlusterModel", "Membership",
                "NodeAPI", "StoreAPI", "StoreSchema", argumentParser, asn1, grpc, grpcNIO,
                grpcProtobuf, nio, nioPosix, protobuf, x509,
            ], path: "Tests/scale/nodes", swiftSettings: strict),
        library(
            "NodeTesting", path: "Tests/NodeTesting",
            [
                "Feature", "GD2Error", "GlusterModel", "RESTAPI", "Roles", "StoreSchema",
                "Transaction",
            ]),
        .target(name: "CJobs", path: "Tests/CJobs"),
        .target(name: "Seeded", path: "Tests/Seeded", swiftSettings: strict),
        .target(name: "TemporaryFolder", path: "Tests/TemporaryFolder", swiftSettings: strict),
        library("TestTiming", path: "Tests/TestTiming", ["ServiceClock"]),
        tests(
            "BrickServiceTests", in: "gd2-brickd",
            [
                "BrickAPI", "BrickService", "BrickSupervision", "CLinux", "DurableFile", "Feature",
                "Features", "Firewalld", "GD2Error", "GlusterModel", "GlusterXDR", "HelperProgram",
                "Networks", "NodeTesting", "Processes", "RESTAPI", "Seeded", "ServiceClock",
                "StoreAPI", "StoreMirror", "StoreTesting", "TemporaryFolder", "TestTiming",
                "Transaction", "Volfile", "Volgen", "VolumeOptions", log, protobuf,
            ]),
        tests(
            "BitrotTests", in: "Features",
            [
                "Bitrot", "BitrotAPI", "Feature", "GD2Error", "GlusterModel", "NodeTesting",
                "Roles", "ServiceClock", "StoreSchema", "TestTiming", "Transaction",
            ]),
        tests(
            "BrickDetailsTests", in: "Features",
            [
                "BrickDetails", "BrickDetailsAPI", "TemporaryFolder",
            ]),
        tests(
            "BrickDetailsCommandsTests", in: "Features",
            ["BrickDetailsAPI", "BrickDetailsCommands", "CLIClient", "RESTAPI"]),
        tests(
            "BrickDetailsAPITests", in: "Features", ["BrickDetailsAPI"]),
        tests(
            "QuotaTests", in: "Features",
            [
                "Feature", "GD2Error", "GlusterModel", "GlusterXDR", "NodeTesting", "Quota",
                "QuotaAPI", "QuotaMarks", "RESTAPI", "StoreSchema", "TemporaryFolder",
                "Transaction", "Volfile",
                "Volgen",
            ]),
        tests(
            "GeoReplicationTests", in: "Features",
            [
                "Feature", "GD2Error", "GeoReplication", "GeoReplicationAPI", "GlusterModel",
                "NodeTesting", "TemporaryFolder",
            ]),
        tests("GeoReplicationAPITests", in: "Features", ["GeoReplicationAPI"]),
        tests(
            "GeoReplicationCommandsTests", in: "Features",
            ["GeoReplicationAPI", "GeoReplicationCommands"]),
        tests(
            "SnapshotsTests", in: "Features",
            [
                "Feature", "GD2Error", "GlusterModel", "NodeTesting", "RESTAPI", "Seeded",
                "Snapshots", "SnapshotsAPI", "StoreSchema", "Transaction",
            ]),
        tests(
            "DevicesTests", in: "Features",
            [
                "Devices", "DevicesAPI", "Disks", "Feature", "GD2Error", "GlusterModel",
                "NodeTesting",
                "RESTAPI", "Seeded", "TemporaryFolder",
            ]),
        tests(
            "BlockVolumesTests", in: "Features",
            ["BlockVolumes", "BlockVolumesAPI", "GD2Error", "GlusterModel", "TemporaryFolder"]),
        tests(
            "RolloutTests", in: "Features",
            ["Feature", "GD2Error", "GlusterModel", "NodeTesting", "Rollout", "RolloutAPI"]),
        tests(
            "DisksTests", in: "Shared/Contracts", ["Disks", "Feature", "GD2Error", "NodeTesting"]),
        tests("DevicesCommandsTests", in: "Features", ["DevicesAPI", "DevicesCommands"]),
        tests("SnapshotsAPITests", in: "Features", ["RESTAPI", "SnapshotsAPI"]),
        tests(
            "SnapshotsCommandsTests", in: "Features",
            ["RESTAPI", "SnapshotsAPI", "SnapshotsCommands"]),
        tests(
            "QuotaCommandsTests", in: "Features", ["GD2Error", "QuotaAPI", "QuotaCommands"]),
        tests(
            "BitrotCommandsTests", in: "Features", ["BitrotAPI", "BitrotCommands", "GD2Error"]),
        tests(
            "VolumeDataTests", in: "Shared",
            [
                "BrickNames", "Feature", "GD2Error", "GlusterModel", "NodeTesting", "RESTAPI",
                "RebalanceAPI", "Roles", "SelfHealAPI", "StoreSchema", "TemporaryFolder",
                "Transaction", "VolumeData",
            ]),
        tests(
            "ProfileTests", in: "Features",
            [
                "Feature", "GD2Error", "GlusterModel", "Profile", "ProfileAPI", "RESTAPI",
                "StoreSchema",
            ]),
        tests(
            "GlusterdImportTests", in: "Features",
            [
                "Feature", "GD2Error", "GlusterModel", "GlusterdImport", "GlusterdImportAPI",
                "GlusterdProcess", "NodeTesting", "Processes", "QuotaMarks", "RESTAPI", "Seeded",
                "StoreSchema", "TemporaryFolder", "TestTiming", "Transaction",
            ]),
        tests(
            "GlusterdImportCommandsTests", in: "Features",
            ["GlusterdImportAPI", "GlusterdImportCommands", "RESTAPI"]),
        tests("GlusterdImportAPITests", in: "Features", ["GlusterdImportAPI"]),
        tests(
            "HooksTests", in: "Features", ["Feature", "GlusterModel", "Hooks", "TemporaryFolder"]),
        tests("LocksTests", in: "Features", ["GD2Error", "GlusterModel", "Locks", "LocksAPI"]),
        tests("ProfileAPITests", in: "Features", ["ProfileAPI"]),
        tests(
            "StatedumpTests", in: "Features",
            [
                "Feature", "GD2Error", "GlusterModel", "NodeTesting", "RESTAPI", "Statedump",
                "StatedumpAPI", "StoreSchema", "TemporaryFolder",
            ]),
        tests("SelfHealAPITests", in: "Shared", ["SelfHealAPI"]),
        tests(
            "ProfileCommandsTests", in: "Features", ["GD2Error", "ProfileAPI", "ProfileCommands"]),
        tests(
            "ReattachTests", in: "Features",
            ["Feature", "GD2Error", "GlusterModel", "NodeTesting", "RESTAPI", "Reattach"]),
        tests("RebalanceAPITests", in: "Shared", ["RebalanceAPI"]),
        tests(
            "RebalanceCommandsTests", in: "Shared",
            ["GD2Error", "RESTAPI", "RebalanceAPI", "RebalanceCommands"]),
        tests(
            "SelfHealCommandsTests", in: "Shared",
            ["GD2Error", "SelfHealAPI", "SelfHealCommands"]),
        tests("CARotationTests", in: "Shared/Cores", ["CARotation", "GlusterModel", "Seeded"]),
        tests(
            "CertificatesTests", in: "Shared/Machinery",
            ["Certificates", "TemporaryFolder", asn1, x509]),
        tests(
            "CLIClientTests", in: "glustercli",
            ["CLIClient", "GD2Client", "GD2Error", "GlusterModel", "RESTAPI"]),
        tests(
            "CLICommandsTests", in: "glustercli",
            [
                "CLIClient", "CLICommands", "GD2Error", "GlusterModel", "RESTAPI", argumentParser,
            ]),
        tests(
            "GlusterFrontTests", in: "glustercli",
            ["GD2Error", "GlusterFront", "RESTAPI", "SnapshotsAPI"]),
        tests(
            "BrickSupervisionTests", in: "Shared/Cores",
            ["BrickSupervision", "GlusterModel", "Seeded"]),
        tests(
            "DaemonTests", in: "Shared/Machinery",
            ["Daemon", "Seeded", "TemporaryFolder", argumentParser, coreMetrics, lifecycle]),
        tests(
            "QuotaMarksTests", in: "Shared/Machinery",
            ["CLinux", "DurableFile", "GlusterModel", "QuotaMarks", "TemporaryFolder"]),
        tests(
            "BrickNamesTests", in: "Shared/Machinery",
            ["BrickNames", "GlusterModel", "TemporaryFolder"]),
        tests("DurableFileTests", in: "Shared/Machinery", ["DurableFile", "TemporaryFolder"]),
        tests("EventLoopTasksTests", in: "Shared/Machinery", ["EventLoopTasks", nio, nioPosix]),
        tests(
            "ListeningTests", in: "Shared/Machinery",
            ["Listening", "TestTiming", log, nio, nioPosix]),
        tests("CopiesTests", in: "Shared/Cores", ["Copies", "GlusterModel"]),
        tests("HealthTests", in: "Shared/Cores", ["Health"]),
        tests("HexadecimalTests", in: "Shared/Values", ["Hexadecimal"]),
        tests("GlusterModelTests", in: "Shared/Values", ["GlusterModel", "Seeded"]),
        tests("GlusterXDRTests", in: "Shared/Cores", ["GlusterXDR", "Seeded", "SunRPC", "XDR"]),
        tests(
            "LocalGRPCTests", in: "Shared/Machinery",
            [
                "EventLoopTasks", "GD2Error", "Listening", "LocalGRPC", "Seeded", "TemporaryFolder",
                "TestTiming", grpc, lifecycle, log, nio, nioEmbedded, nioHPACK, nioHTTP2, nioPosix,
            ]),
        tests(
            "LocalSocketTests", in: "Shared/Machinery",
            ["LocalSocket", "TemporaryFolder", nioPosix]),
        tests("NetworksTests", in: "Shared/Machinery", ["GlusterModel", "Networks", "Seeded"]),
        tests("MembershipTests", in: "Shared/Cores", ["GlusterModel", "Membership", "Seeded"]),
        tests("OldTopologyTests", in: "Shared/Cores", ["GlusterModel", "OldTopology", "Seeded"]),
        tests("PlacementTests", in: "Shared/Cores", ["GlusterModel", "Placement", "Seeded"]),
        tests(
            "PmapServiceTests", in: "gd2-pmap",
            [
                "COpenSSL", "GlusterModel", "HelperProgram", "PmapService", "RPCTransport",
                "Seeded", "TemporaryFolder", "TestTiming", "Volgen", log, nio, nioPosix,
            ]),
        tests("SystemCallsTests", in: "Shared/Machinery", ["SystemCalls", "TemporaryFolder", log]),
        tests("TracesTests", in: "Shared/Machinery", ["GlusterModel", "Seeded", "Traces"]),
        tests("PortmapTests", in: "Shared/Cores", ["Portmap"]),
        tests("PollingTests", in: "Shared/Machinery", ["Polling"]),
        tests(
            "ProcessesTests", in: "Shared/Machinery",
            ["Processes", "TemporaryFolder", "TestTiming"]),
        tests(
            "FeatureTests", in: "Shared/Contracts",
            ["Feature", "GD2Error", "RESTAPI", "ServiceClock", "TestTiming", log]),
        tests("GD2ClientTests", in: "Shared/Contracts", ["GD2Client", "GD2Error"]),
        tests("RESTAPITests", in: "Shared/Contracts", ["GD2Error", "RESTAPI"]),
        tests(
            "RESTServiceTests", in: "gd2-rest",
            [
                "BrickAPI", "Feature", "Features", "GD2Error", "GlusterModel", "HelperProgram",
                "MetricText", "Networks", "Placement", "PmapAPI", "RESTAPI", "RESTService", "Roles",
                "Seeded", "ServiceClock", "StoreAPI", "StoreMirror", "StoreSchema", "StoreTesting",
                "TemporaryFolder", "TestTiming", "Transaction", "XlatorTables", crypto, httpTypes,
                hummingbird, hummingbirdCore, log, nio, protobuf,
            ], exclude: ["OpenAPI/released.json"]),
        tests(
            "RPCTransportTests", in: "Shared/Machinery",
            ["RPCTransport", "Seeded", "SunRPC", "TestTiming", "XDR", log]),
        tests(
            "SimulationTests",
            [
                "BrickAPI", "BrickService", "BrickSupervision", "CJobs", "Feature", "GD2Error",
                "GlusterModel", "Membership", "NodeTesting", "Portmap", "Processes", "RESTService",
                "Seeded", "ServiceClock", "StoreAPI", "StoreMirror", "StoreSchema",
                "TemporaryFolder", "Transaction", "XlatorTables", log,
            ]),
        tests(
            "StoreMirrorTests", in: "Shared/Contracts",
            [
                "DurableFile", "GlusterModel", "Seeded", "ServiceClock", "StoreAPI", "StoreMirror",
                "StoreTesting", "TemporaryFolder", "TestTiming", log,
            ]),
        tests("StoreAPITests", in: "Shared/Contracts", ["GlusterModel", "StoreAPI"]),
        tests("StoreSchemaTests", in: "Shared/Cores", ["StoreSchema"]),
        tests(
            "StoreServiceTests", in: "gd2-store",
            [
                "CARotation", "Certificates", "EtcdAPI", "EtcdProcess", "GD2Error", "GlusterModel",
                "LocalGRPC", "Membership", "NodeAPI", "Seeded", "StoreAPI", "StoreMirror",
                "StoreSchema", "StoreService", "StoreTesting", "TemporaryFolder", "TestTiming",
                asn1, crypto, grpc, grpcNIO, log, protobuf, x509,
            ]),
        tests(
            "GlusterPKITests", in: "Shared/Machinery",
            ["GlusterPKI", "HelperProgram", "TemporaryFolder"]),
        tests("RolesTests", in: "Shared/Cores", ["GlusterModel", "Roles", "Seeded"]),
        tests("SunRPCTests", in: "Shared/Cores", ["Seeded", "SunRPC", "XDR"]),
        tests("TemporaryFolderTests", ["TemporaryFolder", "TestTiming"]),
        tests("TestTimingTests", ["ServiceClock", "TestTiming"]),
        tests("TextLinesTests", in: "Shared/Values", ["TextLines"]),
        tests("TidyTests", [], exclude: ["direct-sleeps.txt"]),
        tests(
            "TransactionTests", in: "Shared/Cores",
            ["GD2Error", "GlusterModel", "Seeded", "Transaction"]),
        tests("VolfileTests", in: "Shared/Values", ["Seeded", "Volfile"]),
        tests(
            "VolgenTests", in: "Shared/Cores",
            [
                "Feature", "Features", "GlusterModel", "Volfile", "Volgen", "VolumeOptions",
            ],
            exclude: ["Golden", "GoldenDaemons", "Options"]),
        tests(
            "VolumeOptionsTests", in: "Shared/Cores", ["GlusterModel", "Seeded", "VolumeOptions"]),
        tests("XDRTests", in: "Shared/Values", ["Seeded", "XDR"]),
        tests(
            "XlatorTablesTests", in: "Shared/Machinery",
            [
                "GlusterInstallation", "GlusterModel", "HelperProgram", "TemporaryFolder",
                "TestTiming", "VolumeOptions", "XlatorTables",
            ]),
    ]
)
