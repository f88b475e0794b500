import { at } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { bytes, count, isKnown } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { action, badge, card, link, meter, quiet, twoLines } from "../widgets/basics.js";
import { dependentsCard } from "../widgets/dependents.js";
import { table } from "../widgets/table.js";
import { editDevice, evacuate, removeDevice, replaceDevice } from "./device-changes.js";

// The path of the device whose dependents are shown. A node can have many devices, so they load on request.
let shown;
addEventListener("hashchange", () => (shown = null));

function stateBadge({ state, problem }) {
  if (state === "failed") return badge("bad", state);
  return problem ? badge("warn", "problem") : badge(state === "enabled" ? "good" : "quiet", state);
}

export function deviceTable(devices, { showsNode, ifEmpty }) {
  return table(
    "Devices",
    devices,
    {
      Device: device => twoLines(h("code", device.device), [device.provisioner, ...device.tags].join(" · ")),
      ...(showsNode && { Node: device => link(device["peer-name"], "nodes", device["peer-name"]) }),
      State: device => twoLines(stateBadge(device), device.problem),
      Allocated: device =>
        twoLines(
          `${bytes(device["used-size"])} of ${bytes(device["total-size"])}`,
          count(device.bricks.length, "brick"),
        ),
      Used: ({ "full-percent": percent }) =>
        isKnown(percent)
          ? h(".usage", meter(percent / 100, "Used space"), h(".detail", `${percent}% full`))
          : quiet("Unknown"),
      Actions: device => !showsNode && actions(device),
    },
    { key: device => device["peer-id"] + device.device, ifEmpty },
  );
}

function actions(device) {
  const about = device.device,
    hasBricks = device.bricks.length > 0;
  return [
    may("DeviceDependents") &&
      h(
        "button",
        {
          type: "button",
          key: "dependents",
          "aria-label": `Show use of ${about}`,
          "aria-expanded": String(shown === about),
          onclick: () => (shown = shown === about ? null : about),
        },
        "Show use",
      ),
    action("DeviceEdit", "Edit", () => editDevice(device), { about }),
    hasBricks && action("DeviceMoveStart", "Replace", () => replaceDevice(device), { about }),
    hasBricks && action("DeviceMoveStart", "Evacuate", () => evacuate(device), { about }),
    !hasBricks && action("DeviceDelete", "Remove", () => removeDevice(device), { about, style: "risky" }),
  ];
}

export function deviceDependentsCard(devices) {
  const device = devices.find(each => each.device === shown);
  if (!device) return null;
  const path = at`device-dependents/${device["peer-name"]}` + shown.split("/").map(encodeURIComponent).join("/");
  return dependentsCard(path, { replace: "Replace", remove: "Remove" }, `${shown} is used by`);
}

export function movesCard(node = "") {
  const all = (may("DeviceMoveList") && use("device-moves", { every: 20 }).data) || [];
  const moves = all.filter(move => !node || [move.from, move.to].some(place => place?.startsWith(`${node}:`)));
  return (
    moves.length > 0 &&
    card(
      "Pending brick moves",
      null,
      table("Brick moves", moves, {
        Volume: move => twoLines(link(move.volume, "volumes", move.volume), bytes(move.size)),
        From: move => h("code", move.from),
        To: move => twoLines(move.to && h("code", move.to), move.obstacle),
      }),
    )
  );
}
