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

/// The directories of Sources/Features, each with the parts that it does not have.
let features: KeyValuePairs<String, [String]> = [
    "Backups": [], "Bitrot": [], "BlockVolumes": [], "BrickDetails": [], "Devices": [],
    "Exports": [],
    "GeoReplication": [],
    "Gfproxy": ["API", "Control", "Node", "Commands"], "GlusterdImport": [],
    "GlusterTools": ["Commands"], "Hooks": ["API", "Control", "Commands"],
    "Locks": [], "NodeReplacement": ["Commands"],
    "Profile": [], "Quota": [], "Reattach": ["Node"], "Repair": ["Node"],
    "Salvage": ["Node"],
    "Rollout": [], "SharedStorage": ["API", "Commands"], "Snapshots": [], "Statedump": [],
]
let featureParts = ["API", "Model", "Control", "Node", "Commands"]

/// A shim or a system library that Swift cannot import by itself.
func system(_ name: String, pkgConfig: String?, apt: String) -> Target {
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

/// One part of all features, and the file that lists them.
func feature(
    _ name: String, _ dependencies: [Target.Dependency], resources: [Resource]? = nil
) -> Target {
    func paths(_ part: String) -> [String] {
        features.filter { !$0.value.contains(part) }.map { "\($0.key)/\(part)" }
            + (part == "API" ? [] : ["\(part).swift"])
    }
    return library(
        name, path: "Sources/Features", dependencies,
        exclude: featureParts.filter { "Feature\($0)" != name }.flatMap(paths) + ["Exports/Agent"],
        resources: resources)
}

/// Code that only one program links, or that builds on the contracts. `path` is below Sources.
func service(
    _ name: String, at path: String, _ dependencies: [Target.Dependency],
    exclude: [String] = []
) -> Target {
    library(name, path: "Sources/\(path)", dependencies, exclude: exclude)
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
/// (docs/internals/build.md). ld.lld is the toolchain's own.
let compactRelocations: [LinkerSetting] = [
    .unsafeFlags(
        ["-use-ld=lld", "-Xlinker", "-z", "-Xlinker", "pack-relative-relocs"],
        .when(configuration: .release))
]

/// For a program that ends at once: loading the shared runtime is a third of its time, moving it to
/// a random address a quarter of the rest. The daemons share it, and are moved
/// (docs/internals/build.md).
let staticRuntime: [LinkerSetting] = [
    .unsafeFlags(
        [
            "-static-stdlib", "-Xlinker", "-l_FoundationCollections", "-Xlinker",
            "-l_FoundationCShims", "-Xclang-linker", "-no-pie",
            // -static-stdlib exports all symbols, and the runtime searches them at each start.
            "-Xlinker", "--no-export-dynamic",
            // swiftc names the shared libstdc++ first, so only a whole archive replaces it.
            "-Xlinker", "--whole-archive", "-Xlinker", "-l:libstdc++.a",
            "-Xlinker", "--no-whole-archive", "-Xclang-linker", "-static-libgcc",
        ],
        .when(configuration: .release))
]

func testSupport(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    library(name, path: "Tests/\(name)", dependencies)
}

func testProgram(_ name: String, in directory: String, _ dependencies: [Target.Dependency])
    -> Target
{
    .executableTarget(
        name: name, dependencies: dependencies, path: "Tests/\(directory)", swiftSettings: strict)
}

/// `folder` mirrors that of the sources.
func tests(
    _ name: String, in directory: String? = nil, _ dependencies: [Target.Dependency],
    exclude: [String] = []
) -> Target {
    .testTarget(
        name: name, dependencies: dependencies,
        path: (["Tests", directory, name] as [String?]).compactMap(\.self).joined(separator: "/"),
        exclude: exclude, swiftSettings: strict)
}

let gsyncdScripts = ["login", "sitecustomize"].map {
    Resource.embedInCode("GeoReplication/Model/Gsyncd/\($0).py")
}

let backupWorker = [
    "backup", "catalog", "drill", "evidence", "job", "omissions", "placement", "quota", "restic",
    "restore", "sample", "store", "target", "volume", "worker",
].map { Resource.embedInCode("Backups/Node/Worker/\($0).py") }

let package = Package(
    name: "gd2",
    products: [
        .library(name: "GD2Client", targets: ["GD2Client", "FeatureAPI"]),
        .executable(name: "gd2-store", targets: ["gd2-store"]),
        .executable(name: "gd2-rest", targets: ["gd2-rest"]),
        .executable(name: "gd2-pmap", targets: ["gd2-pmap"]),
        .executable(name: "gd2-brickd", targets: ["gd2-brickd"]),
        .executable(name: "glustercli", targets: ["glustercli"]),
        .executable(name: "gd2-csi", targets: ["gd2-csi"]),
        .executable(name: "gd2-docker", targets: ["gd2-docker"]),
        .executable(name: "gd2-links", targets: ["gd2-links"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
        .package(url: "https://github.com/apple/swift-asn1", exact: "1.7.4"),
        .package(url: "https://github.com/apple/swift-certificates", exact: "1.21.1"),
        .package(url: "https://github.com/apple/swift-collections", exact: "1.6.0"),
        .package(url: "https://github.com/apple/swift-crypto", exact: "4.5.2"),
        .package(url: "https://github.com/apple/swift-http-types", exact: "1.8.0"),
        .package(url: "https://github.com/apple/swift-log", exact: "1.16.2"),
        .package(url: "https://github.com/apple/swift-metrics", exact: "2.13.0"),
        .package(url: "https://github.com/apple/swift-nio", exact: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-http2", exact: "1.46.0"),
        .package(url: "https://github.com/apple/swift-nio-ssl", exact: "2.37.6"),
        .package(url: "https://github.com/apple/swift-protobuf", exact: "1.39.0"),
        .package(url: "https://github.com/apple/swift-system", exact: "1.8.1"),
        .package(url: "https://github.com/grpc/grpc-swift-2", exact: "2.4.3"),
        .package(url: "https://github.com/grpc/grpc-swift-nio-transport", exact: "2.9.2"),
        .package(url: "https://github.com/grpc/grpc-swift-protobuf", exact: "2.4.1"),
        .package(
            url: "https://github.com/hummingbird-project/hummingbird", exact: "2.28.1", traits: []),
        .package(url: "https://github.com/LebJe/TOMLKit", exact: "0.6.0"),
        .package(url: "https://github.com/swift-server/async-http-client", exact: "1.37.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", exact: "2.13.0"),
        .package(
            url: "https://github.com/swiftlang/swift-subprocess", exact: "1.0.2", traits: []),
        .package(url: "https://github.com/vapor/jwt-kit", exact: "5.7.1"),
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
        system("CYaml", pkgConfig: nil, apt: "libyaml-dev"),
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

        // Features
        feature("FeatureAPI", ["Formats", "GlusterModel", "RESTAPI"]),
        feature(
            "FeatureModel", ["BrickFormat", "FeatureAPI", "Networks", "VolumeData"],
            resources: gsyncdScripts),
        feature("FeatureControl", ["FeatureModel"]),
        feature(
            "FeatureNode", ["Disks", "FeatureModel", "GlusterRPC", "Processes", crypto, log],
            resources: backupWorker),
        feature("FeatureCommands", ["CLIClient", "FeatureAPI"]),

        // 4 services
        service(
            "BrickService", at: "gd2-brickd/Service",
            ["BrickAPI", "Certificates", "Daemon", "FeatureNode", "StoreMirror", "XlatorTables"]),
        service(
            "PmapService", at: "gd2-pmap/Service",
            ["BrickAPI", "COpenSSL", "Daemon", "Feature", "GlusterRPC", "PmapAPI", "StoreMirror"]),
        service(
            "RESTControl", at: "gd2-rest/Control",
            [
                "BrickAPI", "Certificates", "Daemon", "FeatureControl", "PmapAPI", "StoreMirror",
                "XlatorTables", jwt,
            ]),
        .target(name: "COpenAPI", path: "Sources/gd2-rest/COpenAPI"),
        .target(name: "CWebPage", path: "Sources/gd2-rest/Web", exclude: ["Page", "eslint.json"]),
        service(
            "RESTGateway", at: "gd2-rest/Gateway",
            [
                "COpenAPI", "CWebPage", "CZlib", "RESTControl", asn1, httpClient, httpTypes,
                hummingbird, hummingbirdCore, hummingbirdTLS, nioTLS, x509,
            ]),
        service(
            "StoreService", at: "gd2-store/Service",
            ["BrickAPI", "Certificates", "Daemon", "HelperProgram", "StoreMirror", nioTLS],
            exclude: ["NodeAPI/node.proto"]),
        service(
            "CLIClient", at: "glustercli/Client",
            ["GD2Client", "HostSystem", argumentParser, signals]),
        service(
            "ClusterFormat", at: "glustercli/ClusterFormat", ["CYaml", "FeatureAPI", "Networks"]),
        service(
            "CLICommands", at: "glustercli/Commands",
            ["ClusterFormat", "EventLoops", "FeatureCommands", "VolumeOptions"]),
        service(
            "GlusterFront", at: "glustercli/Gluster",
            ["CLICommands", "EventLoops", "GlusterRPC", "VolumeOptions"]),
        service(
            "Claims", at: "Shared/Claims", ["EventLoops", "FeatureAPI", "GD2Client", "Processes"]),
        service(
            "CSIService", at: "gd2-csi/Service",
            ["Claims", "Daemon", "LocalGRPC", grpcProtobuf, protobuf], exclude: ["Wire/csi.proto"]),
        service("DockerService", at: "gd2-docker/Service", ["Claims", "Daemon"]),
        .target(name: "CLinks", path: "Sources/gd2-links/CLinks"),
        service(
            "LinkService", at: "gd2-links/Service",
            ["CLinks", "Daemon", "GlusterRPC", "Networks", "Processes", "Volgen"]),
        service("VolumeData", at: "Shared/VolumeData", ["Feature", "HostSystem"]),

        // 5 programs
        program("gd2-brickd", ["BrickService"]),
        program("gd2-csi", ["CSIService"]),
        program("gd2-docker", ["DockerService"]),
        program("gd2-links", ["LinkService"]),
        program("gd2-pmap", ["FeatureModel", "PmapService"]),
        program("gd2-rest", ["RESTGateway"]),
        program("gd2-store", ["FeatureModel", "StoreService"]),
        program("glustercli", ["GlusterFront"], linkerSettings: staticRuntime),

        // Tests
        testProgram(
            "gd2-other-build", in: "OtherBuild",
            ["BrickService", "PmapService", "RESTGateway", "StoreService"]),
        testProgram("gd2-scale-nodes", in: "scale/nodes", ["StoreService"]),
        .target(name: "CJobs", path: "Tests/CJobs"),
        testSupport("NodeTesting", ["Feature"]),
        testSupport("Seeded"),
        testSupport("StoreTesting", ["StoreAPI"]),
        testSupport("TemporaryFolder"),
        testSupport("TestTiming", ["EventLoops"]),
        tests("DisksTests", in: "Shared/Contracts", ["Disks", "NodeTesting", "TestTiming"]),
        tests("FeatureTests", in: "Shared/Contracts", ["Feature", "TestTiming"]),
        tests("GD2ClientTests", in: "Shared/Contracts", ["GD2Client", "Seeded"]),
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
            "VolgenTests", in: "Shared/Cores", ["FeatureModel"],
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
            "ClaimsTests", in: "Shared",
            ["CSIService", "DockerService", "Seeded", "TemporaryFolder", "TestTiming"]),
        tests(
            "VolumeDataTests", in: "Shared",
            ["BrickService", "NodeTesting", "RESTControl", "TemporaryFolder"]),
        tests(
            "SimulationTests",
            [
                "BrickService", "CJobs", "NodeTesting", "PmapService", "RESTControl", "Seeded",
                "TemporaryFolder",
            ]),
        tests("TemporaryFolderTests", ["TemporaryFolder", "TestTiming"]),
        tests("TestTimingTests", ["TestTiming"]),
        tests("TidyTests", [], exclude: ["direct-sleeps.txt"]),
        tests(
            "BrickServiceTests", in: "gd2-brickd",
            [
                "BrickService", "NodeTesting", "Seeded", "StoreTesting", "TemporaryFolder",
                "TestTiming",
            ]),
        tests(
            "PmapServiceTests", in: "gd2-pmap",
            ["HelperProgram", "PmapService", "Seeded", "TemporaryFolder", "TestTiming"]),
        tests(
            "RESTServiceTests", in: "gd2-rest",
            ["RESTGateway", "Seeded", "StoreTesting", "TemporaryFolder", "TestTiming"],
            exclude: ["OpenAPI/released.json"]),
        tests(
            "StoreServiceTests", in: "gd2-store",
            ["Seeded", "StoreService", "StoreTesting", "TemporaryFolder", "TestTiming"]),
        tests("LinkServiceTests", in: "gd2-links", ["LinkService"]),
        tests("CLIClientTests", in: "glustercli", ["CLIClient"]),
        tests("CLICommandsTests", in: "glustercli", ["CLICommands"]),
        tests("ClusterFormatTests", in: "glustercli", ["ClusterFormat", "Seeded"]),
        tests("GlusterFrontTests", in: "glustercli", ["GlusterFront", "Seeded"]),
        .testTarget(
            name: "FeaturesTests",
            dependencies: [
                "FeatureCommands", "FeatureControl", "FeatureNode", "NodeTesting", "Seeded",
                "TemporaryFolder", "TestTiming",
            ], path: "Tests/Features", swiftSettings: strict),
    ]
)

// SwiftPM rebuilds a module only when one of its direct dependencies has changed. A module that
// uses a type from an indirect dependency would keep the type's old layout, and crash.
func localDependencies(of target: Target) -> Set<String> {
    Set(
        target.dependencies.compactMap { dependency in
            switch dependency {
            case .targetItem(let name, _), .byNameItem(let name, _): name
            default: nil
            }
        })
}

let direct = Dictionary(
    uniqueKeysWithValues: package.targets.map { ($0.name, localDependencies(of: $0)) })
for target in package.targets {
    var (all, next) = (Set<String>(), localDependencies(of: target))
    while !next.isEmpty {
        all.formUnion(next)
        next = Set(next.flatMap { direct[$0] ?? [] }).subtracting(all)
    }
    target.dependencies += all.subtracting(localDependencies(of: target)).sorted().map(named)
}
