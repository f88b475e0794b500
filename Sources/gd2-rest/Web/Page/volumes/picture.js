// A volume's sets as rows. With few nodes, each node is a column, and the columns are grouped by zone.
import { h } from "../lib/dom.js";
import { count, isKnown, number } from "../lib/format.js";
import { brickArgument } from "../lib/input.js";
import { zoneOf } from "../nodes/state.js";
import { action, badge, link, usage } from "../widgets/basics.js";
import { replaceBrick, resetBrick } from "./bricks.js";

const COLUMNS_MAX = 6,
  SETS_SHOWN = 16;
const MOODS = { online: "good", offline: "bad", unreachable: "bad", stopped: "quiet" };
let expandedVolume;

// Joins each brick with its node and its measurements.
function setsOf(volume, peers) {
  const measured = new Map(volume.health?.bricks.map(brick => [`${brick.node}:${brick.path}`, brick]));
  const byID = new Map(peers.map(peer => [peer.id, peer]));
  const joined = brick => {
    const peer = byID.get(brick["peer-id"]),
      node = peer?.name ?? brick["node-name"] ?? brick.host;
    const state = volume.isStarted ? "unknown" : "stopped";
    return {
      ...brick,
      node,
      isInCluster: Boolean(peer),
      zone: peer ? zoneOf(peer) : "",
      state,
      ...measured.get(`${node}:${brick.path}`),
    };
  };
  const sets =
    volume.type === "Distribute"
      ? [{ title: "No redundancy", bricks: volume.subvols.flatMap(set => set.bricks).map(joined) }]
      : volume.subvols.map((set, index) => ({
          title: `${set.type === "Disperse" ? "Disperse" : "Replica"} set ${index + 1}`,
          bricks: set.bricks.map(joined),
        }));
  const thin = volume["thin-arbiter"];
  return thin ? [...sets, { title: "Thin arbiter", bricks: [joined({ ...thin, type: "Thin-Arbiter" })] }] : sets;
}

export function picture(volume, peers) {
  const sets = setsOf(volume, peers),
    isHealthy = set => set.bricks.every(brick => brick.state === "online");
  const nodes = [...new Map(sets.flatMap(set => set.bricks).map(brick => [brick.node, brick])).values()].sort(
    (one, other) => `${one.zone} ${one.node}`.localeCompare(`${other.zone} ${other.node}`, "en", { numeric: true }),
  );
  const columns = nodes.length <= COLUMNS_MAX && nodes;
  const shown =
    sets.length <= SETS_SHOWN || expandedVolume === volume.id
      ? sets
      : [...sets.filter(set => !isHealthy(set)), ...sets.filter(isHealthy)].slice(0, SETS_SHOWN);
  return [
    h(
      ".picture",
      { class: columns && "matrix", style: { "--nodes": nodes.length } },
      columns && headings(columns),
      shown.map(set => row(volume, set, columns)),
    ),
    shown.length < sets.length &&
      h(
        "footer",
        `Showing ${SETS_SHOWN} of ${number(sets.length)} brick sets, unhealthy ones first`,
        h("button", { type: "button", onclick: () => (expandedVolume = volume.id) }, "Show all"),
      ),
  ];
}

const nodeName = ({ node, isInCluster }) => (isInCluster ? link(node, "nodes", node) : node);

function headings(nodes) {
  const zones = [...new Set(nodes.map(node => node.zone))];
  const span = zone => ({ "grid-column": `span ${nodes.filter(node => node.zone === zone).length}` });
  return [
    zones.some(Boolean) &&
      h(
        ".headings",
        h("div"),
        zones.map(zone => h(".zone", { style: span(zone) }, zone ? `Zone ${zone}` : "No zone")),
      ),
    h(
      ".headings",
      h("div"),
      nodes.map(node => h(".node", nodeName(node))),
    ),
  ];
}

function row(volume, { title, bricks }, columns) {
  const online = bricks.filter(brick => brick.state === "online").length;
  const cells = columns
    ? columns.map(({ node }) => bricks.filter(brick => brick.node === node))
    : bricks.map(brick => [brick]);
  return h(
    ".set",
    { key: title, role: "group", "aria-label": title },
    h(
      ".set-title",
      h("b", title),
      volume.isStarted &&
        volume.health &&
        h(".detail", { class: online < bricks.length && "warn-text" }, `${online} of ${bricks.length} online`),
    ),
    cells.map(cell =>
      h(
        ".cell",
        cell.map(brick => brickView(volume, brick)),
      ),
    ),
  );
}

function backlog(volume, { state, type, unfilled, "heal-entries": entries }) {
  if (volume.type === "Distribute" || state === "stopped" || type === "Thin-Arbiter") return null;
  if (unfilled) return h("span.warn-text", "Healing a new brick");
  if (!isKnown(entries)) return "Heal backlog unknown";
  return entries ? h("span.warn-text", `${count(entries, "entry", "entries")} to heal`) : "Nothing to heal";
}

function brickView(volume, brick) {
  const about = brickArgument({ peerid: brick.node, path: brick.path }),
    mood = MOODS[brick.state] ?? "warn";
  const canReplace = volume.isStarted && volume.type !== "Distribute" && brick.isInCluster;
  return h(
    ".brick",
    { key: about, class: mood, role: "group", "aria-label": `Brick ${about}` },
    h(".brick-node", nodeName(brick), brick.zone && h("span.detail", ` · zone ${brick.zone}`)),
    h(
      ".brick-state",
      badge(mood, brick.state),
      brick.type === "Arbiter" && badge("info", "arbiter"),
      h(
        ".buttons",
        brick.state === "offline" && action("ResetBrick", "Rebuild", () => resetBrick(volume.name, about), { about }),
        canReplace &&
          action("ReplaceBrick", "Replace", () => replaceBrick(volume.name, about), { about, style: "subtle" }),
      ),
    ),
    h("code", brick.path),
    brick.size && usage(brick.size),
    h(".detail", backlog(volume, brick)),
    brick.message && h(".detail", brick.message),
  );
}
