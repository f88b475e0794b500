// All nodes, devices, gateways and plugins.
import { h } from "../lib/dom.js";
import { count } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { action, badge, card, link, loaded, matches, pageTitle, searchBox, twoLines } from "../widgets/basics.js";
import { table } from "../widgets/table.js";
import { addNode } from "./changes.js";
import { deviceTable, movesCard } from "./devices.js";
import { gatewayCard } from "./gateways.js";
import { nodeView } from "./node.js";
import { stateBadge, storeRole, zoneOf } from "./state.js";

let search = "";

export function view(name) {
  if (name) return nodeView(name);
  const gateways = may("GatewayList") && use("gateways", { every: 30 });
  const plugins = may("PluginList") && use("plugins", { every: 60 }).data;
  const isWanted = device => matches(search, `${device["peer-name"]} ${device.device} ${device.tags.join(" ")}`);
  return [
    pageTitle("Nodes", { actions: action("JoinTokenCreate", "Add node", addNode, { style: "primary" }) }),
    card(
      "All nodes",
      searchBox("Search nodes and devices", search, text => (search = text)),
      loaded(use("peers"), nodeTable),
      may("GetCluster") && quorum(use("cluster", { every: 30 }).data),
    ),
    may("DevicesList") &&
      card(
        "Devices",
        null,
        loaded(use("devices", { every: 30 }), all =>
          deviceTable(all.filter(isWanted), {
            showsNode: true,
            ifEmpty: all.length
              ? "No device matches."
              : "There are no storage devices. Add them on a node's page so that gd2 can create bricks.",
          }),
        ),
      ),
    movesCard(),
    gateways?.data?.length > 0 && gatewayCard(gateways),
    plugins?.length > 0 &&
      card(
        "Plugins on this node",
        null,
        table("Plugins", plugins, {
          Name: plugin => twoLines(plugin.name, plugin.description),
          Health: plugin =>
            plugin.problem ? twoLines(badge("warn", "unhealthy"), plugin.problem) : badge("good", "healthy"),
        }),
      ),
  ];
}

function nodeTable(peers) {
  const isWanted = peer => matches(search, `${peer.name} ${zoneOf(peer)} ${peer["client-addresses"].join(" ")}`);
  const sorted = peers
    .filter(isWanted)
    .sort((one, other) => one.name.localeCompare(other.name, "en", { numeric: true }));
  return table(
    "Nodes",
    sorted,
    {
      Name: peer => [link(peer.name, "nodes", peer.name), peer.self && h("span.detail", " · this node")],
      State: peer => twoLines(stateBadge(peer), peer.message),
      Address: peer => h("code", peer["client-addresses"][0]?.replace(/:24007$/, "")),
      Zone: zoneOf,
      "Store role": storeRole,
      Version: peer => peer.version,
    },
    { key: peer => peer.id, ifEmpty: "No node matches." },
  );
}

function quorum(cluster) {
  if (!cluster?.quorum) return null;
  const { voters, "voters-up": up, "voters-needed": needed } = cluster.quorum;
  return h(
    "footer",
    { class: up < voters.length && (cluster.writable ? "warn-text" : "bad-text") },
    `${up} of ${count(voters.length, "etcd voter")} up. Configuration changes require at least ${needed} to be up.`,
  );
}
