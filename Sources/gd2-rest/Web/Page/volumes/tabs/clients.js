// The clients, as the bricks see them. This includes mounts through any node.
import { at } from "../../lib/api.js";
import { h } from "../../lib/dom.js";
import { bytes, count, sum } from "../../lib/format.js";
import { use } from "../../lib/resources.js";
import { card, empty, loaded, notice } from "../../widgets/basics.js";
import { table } from "../../widgets/table.js";

const KINDS = { fuse: "FUSE mount", gfapi: "Application (gfapi)" };
const DAEMONS = { "gd2-shd": "Self-heal daemon", glustershd: "Self-heal daemon", "gd2-quotad": "Quota daemon" };
const isDaemon = ({ kind }) => kind.startsWith("gd2-") || kind in DAEMONS;

export function clientsTab({ name, isStarted }) {
  if (!isStarted) return card("Clients", null, empty("A stopped volume has no clients."));
  return loaded(use(at`volumes/${name}/status/clients`), bricks => {
    const all = clientsOf(bricks),
      missing = bricks.filter(brick => !brick.clients);
    const list = (title, clients, ifEmpty, ...notes) =>
      card(
        title,
        null,
        notes,
        table(
          title,
          clients,
          {
            Address: client => h("code", client.host),
            Type: ({ kind }) => KINDS[kind] ?? DAEMONS[kind] ?? kind,
            "Connected to": client => `${client.bricks.size} of ${count(bricks.length, "brick")}`,
            Sent: client => bytes(sum(client.connections.map(connection => connection["bytes-read"]))),
            Received: client => bytes(sum(client.connections.map(connection => connection["bytes-written"]))),
          },
          { ifEmpty },
        ),
      );
    return [
      list(
        "Clients",
        all.filter(client => !isDaemon(client)),
        "No client is connected to the online bricks.",
        missing.map(brick => notice("warn", `Cannot list the clients of ${brick.name}: ${brick.message}`)),
      ),
      list("GlusterFS daemons", all.filter(isDaemon), "No daemon is connected."),
    ];
  });
}

// Groups the connections by host and type.
function clientsOf(bricks) {
  const clients = new Map();
  for (const brick of bricks) {
    for (const connection of brick.clients ?? []) {
      const host = connection.address.replace(/:\d+$/, ""),
        key = `${host} ${connection.kind}`;
      if (!clients.has(key)) clients.set(key, { host, kind: connection.kind, bricks: new Set(), connections: [] });
      clients.get(key).bricks.add(brick.name);
      clients.get(key).connections.push(connection);
    }
  }
  return [...clients.keys()].sort().map(key => clients.get(key));
}
