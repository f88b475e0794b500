public import Feature
public import GD2Error
public import GlusterModel

/// A fake node that runs nothing. A test implements the methods that it needs and inherits defaults
/// for the rest.
public protocol QuietNode: NodeTools {}

extension QuietNode {
    public var peer: PeerID { PeerID(high: 0, low: 1) }
    public var directories: NodeDirectories {
        NodeDirectories(
            state: "/none", logs: "/none", run: "/none", gluster: "/none", programs: "/none")
    }
    public func volume(_ id: VolumeID) async -> Volume? { nil }
    public func managedVolumes() async -> [Volume] { [] }
    public func volume(ofVolfiles name: String) async -> Volume? { nil }
    public func callDaemon(
        _ kind: String, of volume: Volume, operation: UInt32, name: String, input: [String: String]
    ) async throws(GD2Error) -> [String: String] { [:] }
    public func callBrick(
        _ brick: Brick, of volume: Volume, operation: UInt32, input: [String: String]
    ) async throws(GD2Error) -> [String: String] { [:] }
    public func runClient(
        _ program: String, _ arguments: [String], of volume: Volume
    ) async throws(GD2Error) -> ClientRun? { nil }
    public func runOutside(
        _ program: String, _ arguments: [String], within deadline: Duration
    ) async throws(GD2Error) -> ClientRun { ClientRun(status: 0, output: "") }
    public func startOutside(_ program: String, _ arguments: [String], title: String)
        async throws(GD2Error)
    {}
    public func promises(on device: String) async -> [BrickID: UInt64] { [:] }
    public func brickPaths() async -> [BrickPath] { [] }
    public func callSocket(
        _ name: String, _ procedure: GlusterProcedure, _ bodies: [[UInt8]]
    ) async throws(GD2Error) -> [[UInt8]] { [] }
    public func runMounted(
        _ work: String, _ argument: [UInt8], on mount: ClientMount, waits: Bool
    ) async throws(GD2Error) -> [UInt8]? { nil }
    public func storedRecords(
        _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: [UInt8]] { [:] }
    public func settings(_ feature: String) async throws(GD2Error) -> [String: String] { [:] }
    public func emit(_ event: FeatureEvent) async throws(GD2Error) {}
    public func takeOver(_ brick: GlusterdBrick) async throws(GD2Error) {}
    public func host(of peer: PeerID) async -> String? { nil }
    public func onlineBricks(of volume: Volume) async -> Set<Int> { [] }
    public func processes(of volume: Volume) async -> [NodeProcess] { [] }
    public func reload(_ process: NodeProcess, of volume: Volume) async {}
    public func dump(_ process: NodeProcess, of volume: Volume) async {}
    public func isOnline(_ kind: String, of volume: Volume) async -> Bool { false }
    public func restartDaemon(_ kind: String, of volume: Volume) async {}
    public func finishTask(
        _ kind: String, of volume: Volume, answer: [String: String]
    ) async throws(GD2Error) {}
    public func finishedTask(_ kind: String, of volume: Volume) async -> [String: String]? { nil }
    public func dumpClient(of volume: Volume, at address: String, pid: Int) async throws(GD2Error)
        -> Bool
    { false }
}
