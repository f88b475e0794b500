// swift-tools-version: 6.2
import PackageDescription

// Layers, lowest first; an import points to a lower layer (docs/architecture.md):
//   0 values, 1 cores, 2 machinery, 3 contracts, 4 services, 5 programs.
// A target omits the dependencies that it already has through another one.

let strict: [SwiftSetting] = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    .treatAllWarnings(as: .error),
]

func named(_ target: String) -> Target.Dependency { .target(name: target) }

func product(_ name: String, of package: String) -> Target.Dependency {
    .product(name: name, package: package)
}

let argumentParser = product("ArgumentParser", of: "swift-argument-parser")
let asn1 = product("SwiftASN1", of: "swift-asn1")
let collections = product("HashTreeCollections", of: "swift-collections")
let coreMetrics = product("CoreMetrics", of: "swift-metrics")
let crypto = product("Crypto", of: "swift-crypto")
let grpc = product("GRPCCore", of: "grpc-swift-2")
let grpcNIO = product("GRPCNIOTransportHTTP2Posix", of: "grpc-swift-nio-transport")
let grpcProtobuf = product("GRPCProtobuf", of: "grpc-swift-protobuf")
let httpClient = product("AsyncHTTPClient", of: "async-http-client")
let httpTypes = product("HTTPTypes", of: "swift-http-types")
let hummingbird = product("Hummingbird", of: "hummingbird")
let hummingbirdCore = product("HummingbirdCore", of: "hummingbird")
let hummingbirdTLS = product("HummingbirdTLS", of: "hummingbird")
let jwt = product("JWTKit", of: "jwt-kit")
let lifecycle = product("ServiceLifecycle", of: "swift-service-lifecycle")
let log = product("Logging", of: "swift-log")
let metrics = product("Metrics", of: "swift-metrics")
let nio = product("NIOCore", of: "swift-nio")
let nioEmbedded = product("NIOEmbedded", of: "swift-nio")
let nioHPACK = product("NIOHPACK", of: "swift-nio-http2")
let nioHTTP1 = product("NIOHTTP1", of: "swift-nio")
let nioHTTP2 = product("NIOHTTP2", of: "swift-nio-http2")
let nioPosix = product("NIOPosix", of: "swift-nio")
let nioTLS = product("NIOSSL", of: "swift-nio-ssl")
let protobuf = product("SwiftProtobuf", of: "swift-protobuf")
let signals = product("UnixSignals", of: "swift-service-lifecycle")
let subprocess = product("Subprocess", of: "swift-subprocess")
let systemPackage = product("SystemPackage", of: "swift-system")
let toml = product("TOMLKit", of: "TOMLKit")
let x509 = product("X509", of: "swift-certificates")

let features = [
    "Bitrot", "BlockVolumes", "BrickDetails", "Devices", "GeoReplication", "GlusterdImport",
    "Hooks", "Locks", "Profile", "Quota", "Reattach", "Rollout", "Snapshots", "Statedump",
]
let commandSets = (features.filter { $0 != "Hooks" } + ["Rebalance", "SelfHeal"]).map {
    $0 + "Commands"
}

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
    _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = ["API", "Commands"],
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
    exclude: [String] = [], resources: [Resource]? = nil
) -> Target {
    library(
        name, path: "Sources/\(program)/Service", dependencies, exclude: exclude,
        resources: resources)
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
        dependencies + ["CLIClient"])
}

/// A list of what features bring: one file of Sources/Features.
func featureList(
    _ name: String, of file: String, _ dependencies: [Target.Dependency]
) -> Target {
    let entries = features + ["Commands.swift", "Features.swift"]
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
        name: name, dependencies: dependencies,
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

func testSupport(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    library(name, path: "Tests/\(name)", dependencies)
}

func testProgram(_ name: String, in folder: String, _ dependencies: [Target.Dependency]) -> Target {
    .executableTarget(
        name: name, dependencies: dependencies, path: "Tests/\(folder)", swiftSettings: strict)
}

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

let gsyncdScripts = ["login", "sitecustomize"].map { Resource.embedInCode("Gsyncd/\($0).py") }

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
        value("Formats"),
        value("GD2Error"),
        value("GlusterModel"),

        // 1 cores
        core("GlusterRPC", ["Formats"]),
        core("Membership", ["GlusterModel"]),
        core("Placement", ["GlusterModel"]),
        core("StoreSchema", ["GlusterModel"]),
        core("Transaction", ["GD2Error", "GlusterModel"]),
        core("Volgen", ["VolumeOptions"]),
        core("VolumeOptions", ["Formats", "GlusterModel"]),

        // 2 machinery
        shim("CLinux"),
        shim("CXlator"),
        system("CCap", pkgConfig: "libcap", apt: "libcap-dev"),
        system("COpenSSL", pkgConfig: "openssl", apt: "libssl-dev"),
        system("CSystemd", pkgConfig: "libsystemd", apt: "libsystemd-dev"),
        system("CZlib", pkgConfig: "zlib", apt: "zlib1g-dev"),
        machinery("BrickFormat", ["GlusterModel", "HostSystem"]),
        machinery("Certificates", ["Formats", "HostSystem", "Networks", asn1, crypto, x509]),
        machinery(
            "Daemon",
            [
                "CCap", "CSystemd", "EventLoops", "Formats", "GlusterModel", "HostSystem",
                argumentParser, coreMetrics, lifecycle, metrics, nioHTTP1, signals, toml,
            ]),
        machinery("EventLoops", [log, nio, nioPosix]),
        machinery("HelperProgram", [subprocess, systemPackage]),
        machinery("HostSystem", ["CLinux", log]),
        machinery(
            "LocalGRPC",
            ["EventLoops", "GD2Error", "Traces", grpc, grpcNIO, lifecycle, nioHPACK, nioHTTP2]),
        machinery("Networks", ["GlusterModel"]),
        machinery("Processes", ["CSystemd", "Formats", "HostSystem", nioPosix]),
        machinery("Traces", ["GlusterModel"]),
        machinery(
            "XlatorTables", ["CXlator", "HelperProgram", "HostSystem", "VolumeOptions", crypto]),

        // 3 contracts
        contract(
            "BrickAPI", ["LocalGRPC", "Transaction", grpcProtobuf, protobuf],
            exclude: ["brickd.proto"]),
        contract("Disks", ["Feature", "HostSystem"]),
        contract("EtcdAPI", [grpc, grpcProtobuf, protobuf], exclude: ["proto"]),
        contract(
            "Feature",
            ["EventLoops", "Placement", "RESTAPI", "StoreSchema", "Transaction", "Volgen"]),
        contract(
            "GD2Client",
            [
                "Formats", "HelperProgram", "RESTAPI", "Traces", crypto, httpClient, jwt, nio,
                nioHTTP1, nioPosix, nioTLS,
            ]),
        contract("PmapAPI", ["LocalGRPC", grpcProtobuf, protobuf], exclude: ["pmap.proto"]),
        contract("RESTAPI", ["GD2Error"]),
        contract(
            "StoreAPI",
            ["EtcdAPI", "Formats", "LocalGRPC", "Membership", "Networks", "StoreSchema", crypto],
            exclude: ["Wire/store.proto"]),
        contract("StoreMirror", ["HostSystem", "StoreAPI", collections]),

        // Heal, rebalance and the removal of bricks
        featureAPI("RebalanceAPI", of: "Shared/VolumeData/Rebalance"),
        featureCommands("RebalanceCommands", of: "Shared/VolumeData/Rebalance", ["RebalanceAPI"]),
        featureAPI("SelfHealAPI", of: "Shared/VolumeData/SelfHeal"),
        featureCommands("SelfHealCommands", of: "Shared/VolumeData/SelfHeal", ["SelfHealAPI"]),
        builtIn(
            "VolumeData", ["BrickFormat", "Feature", "Processes", "RebalanceAPI", "SelfHealAPI"],
            subjects: ["Rebalance", "SelfHeal"]),

        // Features
        featureAPI("BitrotAPI", of: "Bitrot"),
        feature("Bitrot", ["BitrotAPI", "Feature", "HostSystem"]),
        featureCommands("BitrotCommands", of: "Bitrot", ["BitrotAPI"]),
        featureAPI("BlockVolumesAPI", of: "BlockVolumes"),
        feature("BlockVolumes", ["BlockVolumesAPI", "Disks", "Processes"]),
        featureCommands("BlockVolumesCommands", of: "BlockVolumes", ["BlockVolumesAPI"]),
        featureAPI("BrickDetailsAPI", of: "BrickDetails"),
        feature("BrickDetails", ["BrickDetailsAPI", "BrickFormat", "Feature"]),
        featureCommands(
            "BrickDetailsCommands", of: "BrickDetails", ["BrickDetailsAPI", "RebalanceAPI"]),
        featureAPI("DevicesAPI", of: "Devices"),
        feature("Devices", ["DevicesAPI", "Disks"]),
        featureCommands("DevicesCommands", of: "Devices", ["DevicesAPI", "ReattachAPI"]),
        featureAPI("GeoReplicationAPI", of: "GeoReplication"),
        feature(
            "GeoReplication", ["Feature", "GeoReplicationAPI", "HostSystem"],
            resources: gsyncdScripts),
        featureCommands("GeoReplicationCommands", of: "GeoReplication", ["GeoReplicationAPI"]),
        featureAPI("GlusterdImportAPI", of: "GlusterdImport", ["RESTAPI"]),
        feature(
            "GlusterdImport", ["BrickFormat", "Disks", "GlusterdImportAPI", "Processes", crypto]),
        featureCommands("GlusterdImportCommands", of: "GlusterdImport", ["GlusterdImportAPI"]),
        feature("Hooks", ["Feature", "HostSystem"], exclude: []),
        featureAPI("LocksAPI", of: "Locks"),
        feature("Locks", ["Feature", "HostSystem", "LocksAPI"]),
        featureCommands("LocksCommands", of: "Locks", ["LocksAPI"]),
        featureAPI("ProfileAPI", of: "Profile"),
        feature("Profile", ["Feature", "ProfileAPI"]),
        featureCommands("ProfileCommands", of: "Profile", ["ProfileAPI"]),
        featureAPI("QuotaAPI", of: "Quota"),
        feature("Quota", ["BrickFormat", "Feature", "GlusterRPC", "QuotaAPI"]),
        featureCommands("QuotaCommands", of: "Quota", ["QuotaAPI"]),
        featureAPI("ReattachAPI", of: "Reattach"),
        feature("Reattach", ["Feature", "ReattachAPI"]),
        featureCommands("ReattachCommands", of: "Reattach", ["ReattachAPI"]),
        featureAPI("RolloutAPI", of: "Rollout"),
        feature("Rollout", ["Feature", "RolloutAPI"]),
        featureCommands("RolloutCommands", of: "Rollout", ["RolloutAPI"]),
        featureAPI("SnapshotsAPI", of: "Snapshots", ["RESTAPI"]),
        feature("Snapshots", ["Disks", "SnapshotsAPI"]),
        featureCommands("SnapshotsCommands", of: "Snapshots", ["SnapshotsAPI"]),
        featureAPI("StatedumpAPI", of: "Statedump"),
        feature("Statedump", ["Feature", "HostSystem", "StatedumpAPI"]),
        featureCommands("StatedumpCommands", of: "Statedump", ["StatedumpAPI"]),
        featureList("Features", of: "Features.swift", features.map(named) + ["VolumeData"]),
        featureList("FeatureCommands", of: "Commands.swift", commandSets.map(named)),

        // 4 services
        service(
            "BrickService", of: "gd2-brickd",
            [
                "BrickAPI", "Certificates", "Daemon", "Disks", "GlusterRPC", "Processes",
                "StoreMirror", "XlatorTables",
            ]),
        service(
            "PmapService", of: "gd2-pmap",
            ["BrickAPI", "COpenSSL", "Daemon", "Feature", "GlusterRPC", "PmapAPI", "StoreMirror"]),
        service(
            "RESTService", of: "gd2-rest",
            [
                "BrickAPI", "CZlib", "Daemon", "PmapAPI", "StoreMirror", "VolumeData",
                "XlatorTables", asn1, httpClient, httpTypes, hummingbird, hummingbirdCore,
                hummingbirdTLS, jwt, nioTLS, x509,
            ], resources: webPage),
        service(
            "StoreService", of: "gd2-store",
            ["BrickAPI", "Certificates", "Daemon", "HelperProgram", "StoreMirror", nioTLS],
            exclude: ["NodeAPI/node.proto"]),
        client(
            "CLIClient", of: "glustercli", ["GD2Client", "HostSystem", argumentParser, signals]),
        commands("CLICommands", of: "glustercli", ["FeatureCommands"]),
        glusterFront("GlusterFront", of: "glustercli", ["CLICommands"]),

        // 5 programs
        program("gd2-brickd", ["BrickService", "Features"]),
        program("gd2-pmap", ["Features", "PmapService"]),
        program("gd2-rest", ["Features", "RESTService"]),
        program("gd2-store", ["Features", "StoreService"]),
        program("glustercli", ["GlusterFront"], linkerSettings: staticRuntime),

        // Tests
        testProgram(
            "gd2-other-build", in: "OtherBuild",
            ["BrickService", "Features", "PmapService", "RESTService", "StoreService"]),
        testProgram("gd2-bench-calls", in: "bench/calls", ["BrickAPI", "StoreAPI"]),
        testProgram("gd2-scale-nodes", in: "scale/nodes", ["StoreService"]),
        .target(name: "CJobs", path: "Tests/CJobs"),
        testSupport("NodeTesting", ["Feature"]),
        testSupport("Seeded"),
        testSupport("StoreTesting", ["StoreAPI"]),
        testSupport("TemporaryFolder"),
        testSupport("TestTiming", ["EventLoops"]),
        tests(
            "BitrotTests", in: "Features",
            ["Bitrot", "BitrotCommands", "NodeTesting", "TestTiming"]),
        tests("BlockVolumesTests", in: "Features", ["BlockVolumes", "TemporaryFolder"]),
        tests(
            "BrickDetailsTests", in: "Features",
            ["BrickDetails", "BrickDetailsCommands", "TemporaryFolder"]),
        tests(
            "DevicesTests", in: "Features",
            ["Devices", "DevicesCommands", "NodeTesting", "Seeded", "TemporaryFolder"]),
        tests(
            "GeoReplicationTests", in: "Features",
            ["GeoReplication", "GeoReplicationCommands", "NodeTesting", "TemporaryFolder"]),
        tests(
            "GlusterdImportTests", in: "Features",
            [
                "GlusterdImport", "GlusterdImportCommands", "NodeTesting", "Seeded",
                "TemporaryFolder", "TestTiming",
            ]),
        tests("HooksTests", in: "Features", ["Hooks", "TemporaryFolder"]),
        tests("LocksTests", in: "Features", ["Locks"]),
        tests("ProfileTests", in: "Features", ["Profile", "ProfileCommands"]),
        tests(
            "QuotaTests", in: "Features",
            ["NodeTesting", "Quota", "QuotaCommands", "TemporaryFolder"]),
        tests("ReattachTests", in: "Features", ["NodeTesting", "Reattach"]),
        tests("RolloutTests", in: "Features", ["NodeTesting", "Rollout"]),
        tests(
            "SnapshotsTests", in: "Features",
            ["NodeTesting", "Seeded", "Snapshots", "SnapshotsCommands"]),
        tests("StatedumpTests", in: "Features", ["NodeTesting", "Statedump", "TemporaryFolder"]),
        tests("DisksTests", in: "Shared/Contracts", ["Disks", "NodeTesting"]),
        tests("FeatureTests", in: "Shared/Contracts", ["Feature", "TestTiming"]),
        tests("GD2ClientTests", in: "Shared/Contracts", ["GD2Client"]),
        tests("RESTAPITests", in: "Shared/Contracts", ["RESTAPI"]),
        tests("StoreAPITests", in: "Shared/Contracts", ["StoreAPI"]),
        tests(
            "StoreMirrorTests", in: "Shared/Contracts",
            ["Seeded", "StoreMirror", "StoreTesting", "TemporaryFolder", "TestTiming"]),
        tests("GlusterRPCTests", in: "Shared/Cores", ["GlusterRPC", "Seeded"]),
        tests("MembershipTests", in: "Shared/Cores", ["Membership", "Seeded"]),
        tests("PlacementTests", in: "Shared/Cores", ["Placement", "Seeded"]),
        tests("StoreSchemaTests", in: "Shared/Cores", ["StoreSchema"]),
        tests("TransactionTests", in: "Shared/Cores", ["Seeded", "Transaction"]),
        tests(
            "VolgenTests", in: "Shared/Cores", ["Features"],
            exclude: ["Golden", "GoldenDaemons", "Options"]),
        tests("VolumeOptionsTests", in: "Shared/Cores", ["Seeded", "VolumeOptions"]),
        tests("BrickFormatTests", in: "Shared/Machinery", ["BrickFormat", "TemporaryFolder"]),
        tests("CertificatesTests", in: "Shared/Machinery", ["Certificates", "TemporaryFolder"]),
        tests("DaemonTests", in: "Shared/Machinery", ["Daemon", "Seeded", "TemporaryFolder"]),
        tests("EventLoopsTests", in: "Shared/Machinery", ["TestTiming"]),
        tests("HostSystemTests", in: "Shared/Machinery", ["HostSystem", "TemporaryFolder"]),
        tests(
            "LocalGRPCTests", in: "Shared/Machinery",
            ["LocalGRPC", "Seeded", "TemporaryFolder", "TestTiming", nioEmbedded]),
        tests("NetworksTests", in: "Shared/Machinery", ["Networks", "Seeded"]),
        tests(
            "ProcessesTests", in: "Shared/Machinery",
            ["Processes", "TemporaryFolder", "TestTiming"]),
        tests("TracesTests", in: "Shared/Machinery", ["Seeded", "Traces"]),
        tests(
            "XlatorTablesTests", in: "Shared/Machinery",
            ["TemporaryFolder", "TestTiming", "XlatorTables"]),
        tests("FormatsTests", in: "Shared/Values", ["Formats", "Seeded"]),
        tests("GlusterModelTests", in: "Shared/Values", ["GlusterModel", "Seeded"]),
        tests(
            "VolumeDataTests", in: "Shared",
            [
                "NodeTesting", "RebalanceCommands", "SelfHealCommands", "TemporaryFolder",
                "VolumeData",
            ]),
        tests(
            "SimulationTests",
            [
                "BrickService", "CJobs", "NodeTesting", "PmapService", "RESTService", "Seeded",
                "TemporaryFolder",
            ]),
        tests("TemporaryFolderTests", ["TemporaryFolder", "TestTiming"]),
        tests("TestTimingTests", ["TestTiming"]),
        tests("TidyTests", [], exclude: ["direct-sleeps.txt"]),
        tests(
            "BrickServiceTests", in: "gd2-brickd",
            [
                "BrickService", "Features", "NodeTesting", "Seeded", "StoreTesting",
                "TemporaryFolder", "TestTiming",
            ]),
        tests(
            "PmapServiceTests", in: "gd2-pmap",
            ["HelperProgram", "PmapService", "Seeded", "TemporaryFolder", "TestTiming"]),
        tests(
            "RESTServiceTests", in: "gd2-rest",
            ["Features", "RESTService", "Seeded", "StoreTesting", "TemporaryFolder", "TestTiming"],
            exclude: ["OpenAPI/released.json"]),
        tests(
            "StoreServiceTests", in: "gd2-store",
            ["Seeded", "StoreService", "StoreTesting", "TemporaryFolder", "TestTiming"]),
        tests("CLIClientTests", in: "glustercli", ["CLIClient"]),
        tests("CLICommandsTests", in: "glustercli", ["CLICommands"]),
        tests("GlusterFrontTests", in: "glustercli", ["GlusterFront"]),
    ]
)
