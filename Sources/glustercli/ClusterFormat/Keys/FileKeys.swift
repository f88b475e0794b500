import RESTAPI

/// The keys of a cluster file. Add a new key to packaging/cluster.schema.json and
/// docs/operators/cluster-file.md too.
enum FileKeys {
    static var file: Format<ClusterFile> {
        var table = KeyTable(ClusterFile())
        table.preset("nodes", \.nodes, nodes)
        table.preset("networks", \.networks, networks)
        table.preset("options", \.options, Values.options)
        table.preset("backup-targets", \.backupTargets, backupTargets)
        table.preset("store-backups", \.storeBackups, VolumeKeys.backups)
        table.preset("volumes", \.volumes, VolumeKeys.volumes)
        table.preset("gateways", \.gateways, gateways)
        table.preset("smb-users", \.smbUsers, smbUsers)
        table.preset("exports", \.exports, exports)
        table.preset("users", \.users, users)
        table.preset("notifications", \.notifications, notifications)
        table.allow("repair", \.repair, repair)
        return table.single
    }

    private static var devices: Format<[ClusterFile.Device]> {
        var table = KeyTable(ClusterFile.Device(path: ""))
        table.allow(
            "provisioner", \.provisioner, Texts.choice(["lvm", "btrfs", "zfs", "xfs", "loop"]))
        table.allow("tags", \.tags, Texts.plain.list())
        table.allow("overcommit", \.overcommit, Values.factor(0.1...20))
        return table.named(\.path, Texts.device)
    }

    private static var nodes: Format<[ClusterFile.Node]> {
        var table = KeyTable(ClusterFile.Node(name: ""))
        table.preset("addresses", \.addresses, Texts.address.list())
        table.allow("zone", \.zone, Texts.plain)
        table.allow("ssh", \.ssh, Texts.ssh)
        table.allow("code-file", \.codeFile, Texts.file)
        table.preset("devices", \.devices, devices)
        return table.named(\.name, Texts.node)
    }

    private static var networks: Format<[ClusterFile.Network]> {
        var table = KeyTable(ClusterFile.Network(name: ""))
        table.require("subnets", \.subnets, Texts.subnet.list(allowsEmpty: false))
        table.allow("clients", \.clients, Texts.subnet.list())
        table.allow("tls", \.tls, Texts.choice(["off", "optional", "required"]))
        table.allow("hostname", \.hostname, Texts.hostPattern)
        return table.named(\.name, Texts.shortName)
    }

    private static var backupTargets: Format<[ClusterFile.BackupTarget]> {
        var table = KeyTable(ClusterFile.BackupTarget(name: ""))
        table.require("url", \.url, Texts.targetURL)
        table.allow("credentials-file", \.credentialsFile, Texts.file)
        table.allow("ssh-key-file", \.sshKeyFile, Texts.file)
        table.allow("ca-file", \.caFile, Texts.file)
        table.allow("nodes", \.nodes, Texts.node.list())
        table.allow("allow-root-dir", \.allowRootDir, Values.flag)
        return table.named(\.name, Texts.shortName)
    }

    private static var gateways: Format<[ClusterFile.Gateway]> {
        var table = KeyTable(ClusterFile.Gateway(name: ""))
        table.require("address", \.address, Texts.gatewayAddress)
        table.allow("nodes", \.nodes, Texts.node.list(allowsEmpty: false))
        return table.named(\.name, Texts.shortName)
    }

    private static var smbUsers: Format<[ClusterFile.SMBUser]> {
        var table = KeyTable(ClusterFile.SMBUser(name: ""))
        table.allow("password-file", \.passwordFile, Texts.file)
        table.allow("uid", \.uid, Values.number(1...4_294_967_294))
        table.allow("gid", \.gid, Values.number(1...4_294_967_294))
        table.allow("groups", \.groups, Values.number(1...4_294_967_294).list())
        return table.named(\.name, Texts.smbUser)
    }

    private static var exports: Format<[ClusterFile.Export]> {
        var table = KeyTable(ClusterFile.Export(name: ""))
        table.require("volume", \.volume, Texts.volumeName)
        table.preset("path", \.path, Texts.path)
        table.require("gateway", \.gateway, Texts.shortName)
        table.preset("nfs", \.nfs, Values.flag)
        table.preset("smb", \.smb, Values.flag)
        table.require("clients", \.clients, Values.clients(Texts.subnet.list(allowsEmpty: false)))
        table.allow("read-only", \.readOnly, Values.flag)
        table.allow("root-squash", \.rootSquash, Values.flag)
        table.allow("reserved-port", \.reservedPort, Values.flag)
        table.allow("guest", \.guest, Values.flag)
        table.allow("users", \.users, Texts.smbUser.list())
        table.allow("previous-versions", \.previousVersions, Values.flag)
        return table.named(\.name, Texts.exportName)
    }

    private static var users: Format<[ClusterFile.User]> {
        var table = KeyTable(ClusterFile.User(name: ""))
        table.require("role", \.role, Values.role)
        table.allow("volumes", \.volumes, Texts.plain.list(allowsEmpty: false))
        return table.named(\.name, Texts.userName)
    }

    private static var email: Format<ClusterFile.Email> {
        var table = KeyTable(ClusterFile.Email())
        table.require("server", \.server, Texts.url("smtp"))
        table.require("from", \.from, Texts.mailbox)
        table.require("to", \.to, Texts.mailbox.list(allowsEmpty: false))
        table.allow("user", \.user, Texts.plain)
        table.allow("password-file", \.passwordFile, Texts.file)
        table.allow("tls", \.tls, Values.flag)
        table.allow("ca-file", \.caFile, Texts.file)
        table.allow("delay", \.delaySeconds, Values.seconds(1...3_600))
        return table.single
    }

    private static var webhooks: Format<[ClusterFile.Webhook]> {
        var table = KeyTable(ClusterFile.Webhook(url: ""))
        table.allow("token-file", \.tokenFile, Texts.file)
        table.allow("secret-file", \.secretFile, Texts.file)
        return table.named(\.url, Texts.url("http"))
    }

    private static var notifications: Format<ClusterFile.Notifications> {
        var table = KeyTable(ClusterFile.Notifications())
        table.allow("email", \.email, email)
        table.preset("webhooks", \.webhooks, webhooks)
        return table.single
    }

    private static var repair: Format<ClusterFile.Repair> {
        var table = KeyTable(ClusterFile.Repair())
        table.preset("enabled", \.enabled, Values.flag)
        table.allow("after", \.afterSeconds, Values.seconds(10...2_592_000))
        table.allow("at-once", \.atOnce, Values.number(1...64))
        return table.single
    }
}
