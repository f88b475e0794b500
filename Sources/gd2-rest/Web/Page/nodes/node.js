// One node: its state, devices, bricks, and what its failure would do.
import { at, withQuery } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { count, duration, isKnown, number } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { problemList, useProblems } from "../overview/problems.js";
import { action, badge, card, facts, link, loaded, pageTitle, quiet, twoLines, usage } from "../widgets/basics.js";
import { charts, useSamples } from "../widgets/charts.js";
import { dependentsCard } from "../widgets/dependents.js";
import { pager, table } from "../widgets/table.js";
import { editNode, endMaintenance, removeNode, startMaintenance } from "./changes.js";
import { addDevice } from "./device-changes.js";
import { deviceDependentsCard, deviceTable, movesCard } from "./devices.js";
import { disksCard } from "./disks.js";
import { isUp, stateBadge, storeRole, zoneOf } from "./state.js";
import { whatIfCard } from "./what-if.js";

const cursors = [];
addEventListener("hashchange", () => cursors.splice(0));

export function nodeView(wanted) {
  const resource = use(at`peers/${wanted}`),
    peer = resource.data;
  return [
    pageTitle(peer?.name ?? wanted, {
      above: link("Nodes", "nodes"),
      beside: peer && stateBadge(peer),
      actions: peer && actions(peer),
    }),
    loaded(resource, content),
  ];
}

function actions(peer) {
  return [
    peer.maintenance
      ? action("MaintenanceExit", "End maintenance", () => endMaintenance(peer.name), { style: "primary" })
      : action("MaintenanceEnter", "Start maintenance", () => startMaintenance(peer.name)),
    action("EditPeer", "Edit", () => editNode(peer)),
    action("DeletePeer", "Remove", () => removeNode(peer), { style: "risky" }),
  ];
}

function content(peer) {
  const { name } = peer,
    devices = may("DevicesInPeer") && use(at`devices/${name}`, { every: 20 });
  const findings = may("Doctor") && useProblems(`${isUp(peer)} ${peer.maintenance}`).data?.findings;
  const isAbout = finding => finding.node === name || (finding.kind === "brick" && finding.name.startsWith(`${name}:`));
  return [
    findings && problemList(findings, isAbout),
    h(".columns", card("Details", null, details(peer)), may("WhatIf") && whatIfCard(peer, devices.data ?? [])),
    devices &&
      card(
        "Devices",
        action("DeviceAdd", "Add device", () => addDevice(name)),
        loaded(devices, all =>
          deviceTable(all, { ifEmpty: "This node has no storage devices. Add one so that gd2 can create bricks." }),
        ),
      ),
    deviceDependentsCard(devices.data ?? []),
    movesCard(name),
    disksCard(name),
    brickCard(name),
    may("PeerDependents") &&
      dependentsCard(at`peers/${peer.id}/dependents`, { stop: "Maintenance", replace: "Replace", remove: "Remove" }),
    may("Samples") && charts(useSamples(at`samples?node=${name}`), "Totals for the bricks on this node."),
  ];
}

function details(peer) {
  const skew = peer["clock-skew-ms"],
    silence = peer["heard-seconds-ago"];
  return facts([
    ["Address", h("code", peer["client-addresses"].map(address => address.replace(/:24007$/, "")).join(", "))],
    ["Zone", zoneOf(peer) || "None"],
    ["Store role", storeRole(peer)],
    ["Version", peer.version],
    ["Last seen", !isUp(peer) && isKnown(silence) && `${duration(silence)} ago`],
    ["Clock", isUp(peer) && Math.abs(skew) >= 100 && `${number(Math.abs(skew))} ms ${skew < 0 ? "behind" : "ahead"}`],
    ["ID", h("code", peer.id)],
    ...Object.entries(peer.metadata).filter(([key]) => !key.startsWith("_")),
  ]);
}

function brickCard(node) {
  const path = withQuery("health/volumes", {
    node,
    show: "started",
    bricks: true,
    limit: 25,
    continue: cursors.at(-1),
  });
  const volumes = use(path, { slot: `bricks of ${node}` });
  const bricksOf = volume =>
    volume.bricks.filter(brick => brick.node === node).map(brick => ({ ...brick, volume: volume.name }));
  return card(
    "Bricks of started volumes",
    null,
    loaded(volumes, all =>
      table(
        "Bricks",
        all.flatMap(bricksOf),
        {
          Volume: brick => twoLines(link(brick.volume, "volumes", brick.volume), h("code", brick.path)),
          State: brick =>
            twoLines(badge({ online: "good", unknown: "warn" }[brick.state] ?? "bad", brick.state), brick.message),
          "To heal": brick =>
            isKnown(brick["heal-entries"])
              ? count(brick["heal-entries"], "entry", "entries")
              : brick.state !== "online" && quiet("Unknown"),
          Used: brick => (brick.size ? usage(brick.size) : quiet("Unknown")),
        },
        { key: brick => brick.path, ifEmpty: "No started volume has a brick on this node." },
      ),
    ),
    pager(cursors, volumes.next),
  );
}
