/// The part of ``FileKeys`` for volumes and their schedules.
enum VolumeKeys {
    static var backups: Format<[ClusterFile.Backup]> {
        var table = KeyTable(ClusterFile.Backup(target: ""))
        table.require("every", \.every, Texts.interval)
        table.allow("at", \.at, Texts.timeOfDay)
        table.allow("time-zone", \.timeZone, Texts.timeZone)
        table.allow("drill-every", \.drillEvery, Texts.drillInterval)
        table.allow("keep", \.keep, retention)
        table.allow("limit", \.limitBytes, Values.size)
        return table.named(\.target, Texts.shortName)
    }

    static var volumes: Format<[ClusterFile.Volume]> {
        var table = KeyTable(ClusterFile.Volume(name: ""))
        table.allow("size", \.sizeBytes, Values.size)
        table.preset("bricks", \.bricks, Texts.brick.list())
        table.allow("replica", \.replica, Values.number(1...16))
        table.allow("arbiter", \.arbiter, Values.number(0...1))
        table.allow("thin-arbiter", \.thinArbiter, Texts.plain)
        table.allow("disperse", \.disperse, Values.number(3...31))
        table.allow("redundancy", \.redundancy, Values.number(1...15))
        table.allow("distribute", \.distribute, Values.count)
        table.allow("tags", \.tags, Texts.plain.list())
        table.allow("nodes", \.nodes, Texts.node.list(allowsEmpty: false))
        table.allow("snapshot-reserve-factor", \.snapshotReserveFactor, Values.factor(1...100))
        table.allow("allow-root-dir", \.allowRootDir, Values.flag)
        table.allow("started", \.started, Values.flag)
        table.allow("clients", \.clients, Values.clients(Texts.client.list()))
        table.preset("groups", \.groups, Texts.plain.list())
        table.preset("options", \.options, Values.options)
        table.preset("quota", \.quota, quota)
        table.preset("snapshots", \.snapshots, snapshots)
        table.preset("backups", \.backups, backups)
        return table.named(\.name, Texts.volumeName)
    }

    private static var quota: Format<[ClusterFile.Quota]> {
        var table = KeyTable(ClusterFile.Quota(path: ""))
        table.allow("size", \.sizeBytes, Values.size)
        table.allow("files", \.objects, Values.count)
        table.allow("soft-limit", \.softPercent, Values.percent)
        return table.named(\.path, Texts.path)
    }

    private static var snapshots: Format<[ClusterFile.Snapshot]> {
        var table = KeyTable(ClusterFile.Snapshot(name: ""))
        table.require("every", \.every, Texts.interval)
        table.allow("at", \.at, Texts.timeOfDay)
        table.allow("time-zone", \.timeZone, Texts.timeZone)
        table.require("keep", \.keep, Values.number(1...256))
        return table.named(\.name, Texts.scheduleName)
    }

    private static var retention: Format<ClusterFile.Retention> {
        var table = KeyTable(ClusterFile.Retention())
        table.allow("last", \.last, Values.number(1...100_000))
        table.allow("hourly", \.hourly, Values.number(1...100_000))
        table.allow("daily", \.daily, Values.number(1...100_000))
        table.allow("weekly", \.weekly, Values.number(1...100_000))
        table.allow("monthly", \.monthly, Values.number(1...100_000))
        table.allow("yearly", \.yearly, Values.number(1...100_000))
        return table.single
    }
}
