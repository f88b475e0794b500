import Feature
import FeatureModel
import GD2Error
import GlusterModel
import HostSystem
import Processes

/// Keeps the shared storage volume mounted. This is not a ``ManagedDaemon``, because those run only
/// on nodes with bricks and restart when the topology changes. An existing mount, such as one from
/// glusterd's entry in /etc/fstab, is left alone.
struct SharedStorageMount: VolumeObserver {
    private static let path = SharedStorageCalls.mountPoint
    private static let deadline = Duration.seconds(60)

    /// `$0` is the mount point. `-c` keeps `umount` from accessing a volume that is gone.
    private static let preamble = """
        umask 022; exec 9>>"$0.lock"; flock 9
        mounted() { grep -q " $0 fuse.glusterfs " /proc/self/mounts; }

        """
    private static let unmounting = preamble + #"! mounted || umount -l -c "$0""#
    /// The client runs in its own scope, so that it outlives the script. The socket gives it the
    /// credentials of a trusted client.
    private static let mounting =
        preamble + """
            ! mounted || exit 0
            [ ! -d /run/systemd/system ] || scope='systemd-run --quiet --scope --'
            mkdir -p "$0" && $scope /usr/sbin/glusterfs -s /run/glusterd.socket \
            --volfile-server-transport=unix --volfile-id "$1" -l "$2" "$0" 9>&-
            mounted || { echo "cannot mount $0; see $2"; exit 1; }
            """

    static let reconciler = NodeReconciler(
        "shared-storage", summary: "Keeps the shared storage volume mounted.",
        schedule: .every(.seconds(15)), deadline: .seconds(150)
    ) { node in
        // A witness may not have GlusterFS installed.
        guard !node.directories.programs.isEmpty,
            let volume = await node.volume(ofVolfiles: SharedStorage.volumeName),
            volume.isSharedStorage, volume.head.state == .started
        else { return [] }
        return [ReconcilerRun(volume) { try await SharedStorageMount.mount(on: node) }]
    }

    static func mount(on node: any NodeTools) async throws(GD2Error) {
        if BrickDisk.Mount(at: path) != nil {
            let clients = ProcessTable.processes(named: ["glusterfs"])
            if clients.contains(where: { serves($0.arguments) }) { return }
            // The client has died.
            try await unmount(on: node)
        }
        let log = node.directories.logs + "/run-gluster-shared_storage.log"
        _ = try await node.runChecked(
            "/bin/sh", ["-c", mounting, path, SharedStorage.volumeName, log], within: deadline)
    }

    /// Whether a client's arguments name the mount point. Older entries in /etc/fstab use /var/run.
    static func serves(_ arguments: [String]) -> Bool {
        arguments.contains { $0.hasSuffix(path) || $0.hasSuffix(path + "/") }
    }

    /// Only an observed change causes an unmount, because a missing volume may just be unreadable.
    /// A rollback of the import removes the volume from gd2, but glusterd still needs the mount.
    static func isDisabled(by update: VolumeUpdate) -> Bool {
        guard !update.isUnderGlusterd, let old = update.old else { return false }
        return old.values.contains {
            $0.isSharedStorage && update.new[$0.id]?.isSharedStorage != true
        }
    }

    func see(_ update: VolumeUpdate, on node: any NodeTools) async {
        guard Self.isDisabled(by: update) else { return }
        await attempt("unmount", Self.path) { try await Self.unmount(on: node) }
    }

    func run(on node: any NodeTools) async {}

    private static func unmount(on node: any NodeTools) async throws(GD2Error) {
        _ = try await node.runChecked("/bin/sh", ["-c", unmounting, path], within: deadline)
    }
}
