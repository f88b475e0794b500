import Feature
import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem

enum GatewayHandlers {
    static let all = [
        site,
        NodeHandler(GatewayCalls.reports) { _, node throws(GD2Error) in
            try GatewayFiles(node).reports()
        },
        NodeHandler(GatewayCalls.prepare) { _, node throws(GD2Error) in
            let path = GatewayFiles(node).directory
            guard mkdir(path, 0o700) == 0 || errno == EEXIST else {
                throw GD2Error(.unavailable, "\(FileError(path, "mkdir", errno))")
            }
            return true
        },
        NodeHandler(GatewayCalls.apply) { _, node throws(GD2Error) in
            try await GatewaySync(node: node, files: GatewayFiles(node)).run()
            return true
        },
        NodeHandler(GatewayCalls.directory) { directory, node throws(GD2Error) in
            try await node.run(GatewayCalls.directory, directory, on: mount(of: directory))
        },
        NodeHandler(GatewayCalls.makeDirectory) { directory, node throws(GD2Error) in
            try await node.run(GatewayCalls.makeDirectory, directory, on: mount(of: directory))
        },
    ]

    static let mounted = [
        MountedWork(GatewayCalls.directory) { directory, root throws(GD2Error) in
            try examine(directory, below: root, creates: false)
        },
        MountedWork(GatewayCalls.makeDirectory) { directory, root throws(GD2Error) in
            try examine(directory, below: root, creates: true)
        },
    ]

    private static let site = NodeHandler(GatewayCalls.site) { needs, node throws(GD2Error) in
        let missing = missingPackages(for: needs) { access($0, F_OK) == 0 }
        guard missing.isEmpty else {
            throw GD2Error(.dependency, "install " + missing.joined(separator: ", "))
        }
        guard access("/run/systemd/system", F_OK) == 0, access(GatewayFiles.agent, F_OK) == 0 else {
            throw GD2Error(
                .dependency, "NFS/SMB gateways require systemd and gd2's systemd unit files")
        }
        let run = try await node.runChecked(
            "/usr/bin/python3", ["-BEsu", GatewayFiles.agent, "check", "\(needs.address)"],
            within: .seconds(20))
        do { return try JSONDecoder().decode(GatewaySite.self, from: Data(run.output.utf8)) } catch
        {
            throw GD2Error(.internal, "cannot read the output of \(GatewayFiles.agent): \(error)")
        }
    }

    /// Returns Debian's names for the packages.
    static func missingPackages(for needs: GatewayCalls.Needs, exists: (String) -> Bool) -> [String]
    {
        func library(_ name: String) -> [String] {
            let systems = (directoryEntries("/usr/lib") ?? []).filter { $0.contains("-linux-") }
            return (["lib64", "lib"] + systems.map { "lib/" + $0 }).map { "/usr/\($0)/\(name)" }
        }
        var packages = [
            ("keepalived", ["/usr/sbin/keepalived"]), ("python3", ["/usr/bin/python3"]),
        ]
        if needs.nfs {
            packages += [
                ("nfs-ganesha", ["/usr/bin/ganesha.nfsd"]),
                (NFSBackEnd.package, library(NFSBackEnd.library)),
                ("dbus-daemon", ["/usr/bin/dbus-daemon"]),
            ]
        }
        if needs.smb {
            packages += [
                ("samba", ["/usr/sbin/smbd"]),
                ("samba-vfs-modules", library("samba/vfs/shadow_copy2.so")),
            ]
        }
        return packages.filter { !$1.contains(where: exists) }.map(\.0)
    }

    /// An existing directory is never changed. Symbolic links are rejected, not followed.
    static func examine(_ directory: GatewayCalls.Directory, below root: String, creates: Bool)
        throws(GD2Error) -> GatewayCalls.DirectoryAccess
    {
        let (path, flags) = (directory.path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
        let parts = path.description.utf8.split(separator: UInt8(ascii: "/"))
            .map { String(decoding: $0, as: UTF8.self) }
        var current = open(root, flags)
        guard current >= 0 else { throw path.failure() }
        defer { close(current) }
        for (index, part) in parts.enumerated() {
            var (next, isNew) = (openat(current, part, flags), false)
            if next < 0, errno == ENOENT {
                guard creates else { return .missing }
                isNew = mkdirat(current, part, 0o755) == 0
                guard isNew || errno == EEXIST else { throw path.failure() }
                next = openat(current, part, flags)
            }
            guard next >= 0 else {
                guard errno == ELOOP || errno == ENOTDIR else { throw path.failure() }
                throw GD2Error(
                    .invalid,
                    "\(part) in \(path) must be a directory, not a file or a symbolic link")
            }
            close(current)
            current = next
            guard isNew else { continue }
            let isShare = directory.isShare && index == parts.count - 1
            guard !isShare || fchown(current, 0, gid_t(SMBUser.sharedID)) == 0,
                fchmod(current, isShare ? 0o2775 : 0o755) == 0
            else { throw path.failure() }
        }
        var status = stat()
        guard fstat(current, &status) == 0 else { throw path.failure() }
        let isWritable =
            status.st_uid != 0 || status.st_mode & (status.st_gid == 0 ? 0o002 : 0o022) != 0
        return isWritable ? .writable : .rootOnly
    }

    private static func mount(of directory: GatewayCalls.Directory) -> ClientMount {
        var mount = ClientMount(
            volfileID: "\(directory.volume)", clientPID: 0,
            logName: "\(directory.volume)-export-mnt")
        mount.timeout = .seconds(20)
        return mount
    }
}
