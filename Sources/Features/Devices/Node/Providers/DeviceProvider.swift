import CLinux
import Disks
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Provisions storage for bricks on one kind of device. Each call is idempotent, even after a
/// partial failure.
protocol DeviceProvider: Sendable {
    var node: any NodeTools { get }
    /// Creates the storage and the brick's directory.
    func make(_ space: DeviceSpace) async throws(GD2Error)
    /// Mounts the storage after a reboot.
    func mount(_ space: DeviceSpace) async throws(GD2Error)
    /// Grows the storage to its configured size if it is smaller.
    func fit(_ space: DeviceSpace) async throws(GD2Error)
    /// Returns the free bytes on the space's device, or nil if unknown.
    func freeBytes(for space: DeviceSpace) async -> UInt64?
    /// The reverse of ``mount(_:)``.
    func close(_ space: DeviceSpace) async throws(GD2Error)
    func remove(_ space: DeviceSpace) async throws(GD2Error)
}

/// A brick's storage. Its location is derived from the brick path, even for snapshot clones.
struct DeviceSpace: Hashable, Sendable {
    let kind: Device.Kind
    let device: String
    let brick: String
    /// Includes the overhead. In whole MiB, which all providers accept.
    let bytes: UInt64

    /// Returns nil for a brick whose directory the administrator provided.
    init?(of brick: Brick) {
        guard let space = brick.space, let kind = Device.Kind(rawValue: space.provisioner)
        else { return nil }
        (self.kind, device, self.brick) = (kind, space.device, "\(brick.path)")
        bytes = space.grossBytes
    }

    /// The parent of the brick's directory.
    var directory: String { String(brick[..<(brick.lastIndex(of: "/") ?? brick.startIndex)]) }
    var isMounted: Bool { logged("statx", directory, gd2_is_mounted(directory)) == 1 }

    func provider(on node: any NodeTools) -> any DeviceProvider {
        switch kind {
        case .lvm: ThinPool(node: node)
        case .btrfs: QuotaGroups(node: node)
        case .xfs: ProjectQuota(node: node)
        case .loop: LoopFiles(node: node)
        case .zfs: DatasetProvider(node: node)
        }
    }
}

extension DeviceProvider {
    func mount(_ space: DeviceSpace) async throws(GD2Error) {}
    func close(_ space: DeviceSpace) async throws(GD2Error) {}
    func freeBytes(for space: DeviceSpace) async -> UInt64? {
        await DirectoryFacts.of(space.device)?.free
    }

    @discardableResult
    func run(_ program: String, _ arguments: String...) async throws(GD2Error) -> String {
        try await node.output(of: program, arguments)
    }

    func unmount(_ space: DeviceSpace) async throws(GD2Error) {
        if try await isUnmounted(space) { return }
        do { try await node.unmount(space.directory) } catch {
            // A program that outlived the previous gd2-brickd may have unmounted the directory.
            guard try await isUnmounted(space) else { throw error }
        }
    }

    /// `DeviceSpace.isMounted` is unreliable here, because XFS fails every call once its disk has
    /// failed.
    private func isUnmounted(_ space: DeviceSpace) async throws(GD2Error) -> Bool {
        let found = try await node.runOutside("/bin/findmnt", ["-M", space.directory])
        // findmnt(8) also exits with 1 after an error, but then prints a message.
        return found.status == 1 && found.errors.isEmpty
    }

    func removeDirectory(of space: DeviceSpace) async throws(GD2Error) {
        try await run("/bin/rm", "-df", space.directory)
    }
}
