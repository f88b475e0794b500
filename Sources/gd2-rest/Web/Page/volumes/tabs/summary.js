import { runningJobs } from "../../activity/feeds.js";
import { at } from "../../lib/api.js";
import { h } from "../../lib/dom.js";
import { bytes, count, duration, number, sentence } from "../../lib/format.js";
import { use } from "../../lib/resources.js";
import { may } from "../../lib/session.js";
import { isUp } from "../../nodes/state.js";
import { problemList, useProblems } from "../../overview/problems.js";
import { action, badge, card, copyable, facts, loaded, notice, twoLines, usage } from "../../widgets/basics.js";
import { charts, useSamples } from "../../widgets/charts.js";
import { dependentsCard } from "../../widgets/dependents.js";
import { table } from "../../widgets/table.js";
import { stopRebalance } from "../changes.js";
import { forecast, tolerance } from "../health.js";
import { picture } from "../picture.js";

const CHANGES = { stop: "Stop", delete: "Delete", rename: "Rename", restore: "Restore", "new-graph": "Brick change" };

export function summaryTab(volume) {
  const { name, health, isStarted } = volume,
    peers = may("GetPeers") ? use("peers", { every: 30 }) : { data: [] };
  const version = health && JSON.stringify([health.condition, health.bricks.map(brick => brick.state)]);
  const findings = may("Doctor") && isStarted && useProblems(version).data?.findings;
  return [
    volume.healthError && notice("bad", sentence(volume.healthError.message)),
    findings && problemList(findings, finding => finding.volume === name),
    may("JobList") && runningJobs(`volume/${name}`),
    h(
      ".columns",
      card(
        "Details",
        null,
        facts([
          ["Layout", health?.layout ?? volume.type],
          ["Redundancy", health && tolerance(health)],
          [
            "Capacity",
            health?.size
              ? [usage(health.size), h(".detail", forecast(health))]
              : volume.capacity && bytes(volume.capacity),
          ],
          ["ID", h("code", volume.id)],
          ...Object.entries(volume.metadata),
        ]),
      ),
      card("Mount", null, mountCommands(volume, peers.data ?? [])),
    ),
    card(
      "Bricks",
      null,
      loaded(peers, all => picture(volume, all)),
    ),
    isStarted && may("RebalanceStatus") && volume.subvols.length > 1 && rebalanceCard(name),
    may("VolumeDependents") && dependentsCard(at`volumes/${name}/dependents`, CHANGES),
    isStarted &&
      may("VolumeSamples") &&
      charts(useSamples(at`volumes/${name}/samples`), "Each file is counted once, not once per replica."),
  ];
}

function mountCommands({ name, subvols, isStarted }, peers) {
  const down = new Set(peers.filter(peer => !isUp(peer)).map(peer => peer.id)),
    bricks = subvols.flatMap(set => set.bricks);
  const ordered = [...bricks.filter(brick => !down.has(brick["peer-id"])), ...bricks];
  const [first, ...others] = [...new Set(ordered.map(brick => brick.host))].slice(0, 3);
  // mount.glusterfs splits this option at colons, so it cannot hold IPv6 addresses.
  const backups = others.filter(host => !host.includes(":"));
  const options = ["defaults", "_netdev", backups.length && `backup-volfile-servers=${backups.join(":")}`].filter(
    Boolean,
  );
  return h(
    ".padded",
    h("p.detail", isStarted ? "On a client with glusterfs-client:" : "After you start the volume:"),
    copyable(`mount -t glusterfs ${first}:/${name} /mnt`, "mount command"),
    h("p.detail", "To mount at boot, in /etc/fstab:"),
    copyable(`${first}:/${name} /mnt glusterfs ${options.join(",")} 0 0`, "fstab line"),
  );
}

let isRebalancing = false;

function rebalanceCard(name) {
  const { data, error } = use(
    at`volumes/${name}/rebalance`,
    isRebalancing ? { every: 3, atLatest: 10 } : { every: 60 },
  );
  isRebalancing = data?.state === "in progress";
  // A client error means that the volume has had no rebalance.
  if (!data) return error?.status >= 500 && card("Rebalance", null, notice("bad", sentence(error.message)));
  const moods = { "in progress": "info", completed: "good", stopped: "quiet", failed: "bad" };
  const known = value => node => (node.status === "unknown" ? "" : value(node));
  const stop = isRebalancing && !data.bricks && action("RebalanceStop", "Stop rebalance", () => stopRebalance(name));
  return card(
    data.bricks ? "Brick removal" : "Rebalance",
    stop,
    table(
      "Rebalance",
      data["nodes-status"],
      {
        Node: node => twoLines(node.name, node.message),
        State: node => badge(moods[node.status] ?? "warn", node.status),
        Scanned: known(node => number(node.lookedup)),
        Moved: known(node => `${count(Number(node["rebalanced-files"]), "file")}, ${bytes(Number(node.size))}`),
        Skipped: known(node => number(node.skipped)),
        Failed: known(node => number(node.failed)),
        Time: known(node => duration(Number(node["run-time"]))),
      },
      { ifEmpty: "No node has reported its progress yet." },
    ),
  );
}
