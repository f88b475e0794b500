import ClusterFormat
import FoundationEssentials
import GD2Error

func parse(_ text: String) throws(GD2Error) -> ClusterFile {
    try ClusterSource(Array(text.utf8), path: "f").file
}

/// Returns the error message, or "accepted".
func outcome(_ text: String) -> String {
    do throws(GD2Error) {
        _ = try parse(text)
        return "accepted"
    } catch {
        return error.message
    }
}

func projectFile(_ path: String) throws -> String {
    let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
    return try String(contentsOfFile: "/\(root)/\(path)", encoding: .utf8)
}

let allSections = """
    nodes:
      h1:
        addresses: ["10.0.1.1:24008", "fd00::1"]
        zone: 1
        devices: {/dev/sdb: {provisioner: lvm, tags: ssd, overcommit: 1.5}}
      h2: {ssh: root@h2, devices: [/dev/sdb]}
      h3:
    networks:
      back: {subnets: 10.0.2.0/24, clients: [], tls: "off", hostname: "{node}.example.net"}
    options: {cluster.brick-multiplex: on}
    backup-targets:
      usb: {url: /mnt/usb, credentials-file: usb.secret, nodes: h1}
    store-backups:
      usb: {every: daily, keep: {}}
    volumes:
      a:
        size: 1.5T
        disperse: 3
        redundancy: 1
        clients: all
        quota: {/: {size: 1025B, files: 10, soft-limit: 90%}}
        snapshots: {nightly: {every: 1d, at: "02:30", time-zone: Europe/Berlin, keep: 7}}
        backups: {usb: {every: 6h, drill-every: never, keep: {last: 3}, limit: 10M}}
      b: {bricks: ["h1:/b", "h2:/b", "h3:/b"], replica: 2, arbiter: 1, started: no, clients: []}
    gateways: {g: {address: 10.0.1.50/24}}
    smb-users: {Ann: {uid: 1000, groups: [20, 30]}}
    exports:
      Home: {volume: a, path: /home/, gateway: g, smb: true, users: ann, clients: 10.0.1.0/24}
    users: {web: {role: operator, volumes: [web-*]}}
    notifications:
      email: {server: "smtp://mail", from: a@example.net, to: b@example.net, delay: 90s}
      webhooks: ["https://example.net/hook?a=1"]
    repair: {after: 2h, at-once: 4}
    """
