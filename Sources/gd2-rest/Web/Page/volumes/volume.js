// One volume: its title, actions and tabs.
import { at } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { action, empty, link, loaded, pageTitle, tabs } from "../widgets/basics.js";
import { grow } from "./bricks.js";
import { deleteVolume, rebalance, startVolume, stopVolume } from "./changes.js";
import { healthBadge } from "./health.js";
import { backupsTab } from "./tabs/backups.js";
import { clientsTab } from "./tabs/clients.js";
import { exportsTab } from "./tabs/exports.js";
import { geoTab } from "./tabs/geo-replication.js";
import { healTab } from "./tabs/heal.js";
import { optionsTab } from "./tabs/options.js";
import { quotaTab } from "./tabs/quota.js";
import { snapshotsTab } from "./tabs/snapshots.js";
import { summaryTab } from "./tabs/summary.js";

// Each tab's address, title, view, and the operation that it reads.
const TABS = [
  ["", "Summary", summaryTab, "VolumeInfo"],
  ["heal", "Heal", healTab, "SelfHealInfo"],
  ["options", "Options", optionsTab, "VolumeOptionsGet"],
  ["snapshots", "Snapshots", snapshotsTab, "SnapshotListAll"],
  ["quota", "Quota", quotaTab, "QuotaStatus"],
  ["clients", "Clients", clientsTab, "BrickDetails"],
  ["exports", "Exports", exportsTab, "ExportList"],
  ["backups", "Backups", backupsTab, "VolumeBackupStatus"],
  ["geo-replication", "Geo-replication", geoTab, "GeorepStatusList"],
];

export function volumeView(wanted, tab = "") {
  const info = use(at`volumes/${wanted}`, { every: 30 }),
    name = info.data?.name ?? wanted;
  const resource = use(at`health/volumes?bricks&volume=${name}`, { every: 10, version: info.data?.state });
  // The two responses can be from before and after a start or stop.
  const health = resource.data?.find(each => each.state === info.data?.state.toLowerCase());
  const volume = info.data && {
    ...info.data,
    health,
    healthError: resource.error,
    isStarted: info.data.state === "Started",
  };
  const available = TABS.filter(
    ([address, , , operation]) => may(operation) && (address !== "heal" || volume?.type !== "Distribute"),
  );
  const content = available.find(([address]) => address === tab)?.[2];
  return [
    pageTitle(name, {
      above: link("Volumes", "volumes"),
      beside: health && healthBadge(health),
      actions: volume && actions(volume),
    }),
    loaded(info, () => [
      tabs(
        "Volume",
        available.map(([address, title]) => ({
          title,
          route: ["volumes", wanted, address],
          isCurrent: address === tab,
        })),
      ),
      h(".view", { key: tab }, content ? content(volume) : h(".card", empty("This tab is not available."))),
    ]),
  ];
}

function actions({ name, isStarted, subvols }) {
  return [
    !isStarted && action("VolumeStart", "Start", () => startVolume(name), { style: "primary" }),
    action("VolumeExpand", "Grow", () => grow(name)),
    isStarted && subvols.length > 1 && action("RebalanceStart", "Rebalance", () => rebalance(name)),
    isStarted && action("VolumeStop", "Stop", () => stopVolume(name), { style: "risky" }),
    action("VolumeDelete", "Delete", () => deleteVolume(name, isStarted), { style: "risky" }),
  ];
}
