// The button for each action that a finding can recommend (Remedy.swift).
import { h } from "../lib/dom.js";
import { href } from "../lib/router.js";
import { may } from "../lib/session.js";
import { action } from "../widgets/basics.js";

const changes = () => import("../volumes/changes.js"),
  bricks = () => import("../volumes/bricks.js"),
  nodes = () => import("../nodes/changes.js"),
  options = () => import("../volumes/tabs/options.js"),
  snapshots = () => import("../volumes/tabs/snapshots.js");

const dialog = (operation, label, load, open) => (values, about) =>
  action(operation, label, async () => open(await load(), values), { style: "primary", about });

// For a change that needs a decision first.
const page = (operation, label, route) => values =>
  may(operation) && h("a.button", { href: href(...route(values)) }, label);

const FIXES = {
  "add-node": dialog("JoinTokenCreate", "Add node", nodes, code => code.addNode()),
  "save-store": dialog("SnapshotOfStoreSave", "Save store snapshot", nodes, code => code.saveStore()),
  "end-maintenance": dialog("MaintenanceExit", "End maintenance", nodes, (code, { node }) => code.endMaintenance(node)),
  "start-volume": dialog("VolumeStart", "Start volume", changes, (code, { volume }) => code.startVolume(volume)),
  "start-bricks": dialog("VolumeStart", "Start bricks", changes, (code, { volume }) => code.startVolume(volume, true)),
  "restart-bricks": dialog("RestartBricks", "Restart bricks", changes, (code, { volume }) =>
    code.restartBricks(volume),
  ),
  heal: dialog("SelfHeal", "Heal now", changes, (code, { volume }) => code.heal(volume)),
  rebalance: dialog("RebalanceStart", "Rebalance", changes, (code, { volume }) => code.rebalance(volume)),
  grow: dialog("VolumeExpand", "Grow", bricks, (code, { volume, size }) => code.grow(volume, size)),
  "set-option": dialog("VolumeOptions", "Set option", options, (code, { volume, option, value }) =>
    code.setOption(volume, option, value),
  ),
  "reset-brick": dialog("ResetBrick", "Rebuild brick", bricks, (code, values) =>
    code.resetBrick(values.volume, values.brick, values["create-brick-dir"] === "true"),
  ),
  "replace-brick": dialog("ReplaceBrick", "Replace brick", bricks, (code, { volume, brick }) =>
    code.replaceBrick(volume, brick),
  ),
  "take-snapshot": dialog("SnapshotCreate", "Take snapshot", snapshots, (code, { volume, name }) =>
    code.takeSnapshot(volume, name),
  ),
  "resolve-split-brain": page("SelfHealInfo", "Review files", ({ volume }) => ["volumes", volume, "heal"]),
  "move-bricks": page("GetPeers", "Open devices", ({ node }) => ["nodes", node]),
  "empty-trash": page("TrashList", "Open trash", () => ["trash"]),
};

export const fixButton = ({ fix, name }) => FIXES[fix?.action]?.(fix.arguments, name);
