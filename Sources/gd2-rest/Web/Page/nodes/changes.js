// Changes to nodes.
import { at, withQuery } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { command, parseList } from "../lib/input.js";
import { go } from "../lib/router.js";
import { copyable } from "../widgets/basics.js";
import { open } from "../widgets/change.js";
import { isUp, zoneOf } from "./state.js";

export function addNode() {
  const options = { token: "Give me a command to run on the new node", code: "I have a pairing code" };
  const hasCode = values => values.method === "code";
  open({
    title: "Add a node",
    verb: "Continue",
    intro: "The new node must be running gd2 and must have no volumes.",
    fields: [
      { name: "method", label: "Method", type: "radio", options },
      { name: "address", label: "Host name or address", when: hasCode },
      { name: "code", label: "Pairing code", hint: "Run glustercli peer pair on the new node.", when: hasCode },
      {
        name: "zone",
        label: "Zone",
        isOptional: true,
        hint: "A group of nodes that could fail together, such as a rack.",
        when: hasCode,
      },
    ],
    request: ({ address, code, zone }) =>
      address
        ? {
            method: "POST",
            path: "peers",
            body: { addresses: parseList(address), code, zone: zone || undefined },
            command: command("peer add", parseList(address), { code, zone }),
            done: `${address} has joined the cluster.`,
          }
        : {
            method: "POST",
            path: "peers/tokens",
            body: {},
            command: command("peer token create"),
            done: made => [
              "Run this command as root on the new node. It expires in one hour.",
              copyable(made.command, "join command"),
              h("p.detail", "This single-use command is shown only once. Treat it like a password."),
            ],
          },
  });
}

export function editNode(peer) {
  open({
    title: `Edit node ${peer.name}`,
    verb: "Save",
    fields: [
      { name: "name", label: "Name", value: peer.name },
      {
        name: "zone",
        label: "Zone",
        value: zoneOf(peer),
        isOptional: true,
        hint: "A group of nodes that could fail together, such as a rack.",
      },
    ],
    request: ({ name, zone }) => {
      const body = { ...(name !== peer.name && { name }), ...(zone !== zoneOf(peer) && { zone: zone || peer.id }) };
      if (!Object.keys(body).length) throw new Error("the name and the zone are unchanged");
      return {
        method: "POST",
        path: at`peers/${peer.id}`,
        body,
        command: command("peer set", [peer.name], body),
        done: "The changes were saved.",
        closed: () => go("nodes", name),
      };
    },
  });
}

export function startMaintenance(name) {
  open({
    title: `Start maintenance of ${name}`,
    verb: "Start maintenance",
    intro: "The node's bricks will be stopped until you end maintenance, even if the node reboots.",
    fields: [
      {
        name: "force",
        label: "Continue even if clients may lose access to files",
        type: "check",
        isAdvanced: true,
        hint: "--force",
      },
    ],
    request: ({ force }) => ({
      method: "POST",
      path: withQuery(at`peers/${name}/maintenance/enter`, { force }),
      danger: force && name,
      command: command("peer maintenance enter", [name], { force }),
      done: `${name} is in maintenance.`,
    }),
  });
}

export function endMaintenance(name) {
  open({
    title: `End maintenance of ${name}`,
    verb: "End maintenance",
    request: () => ({
      method: "POST",
      path: at`peers/${name}/maintenance/exit`,
      command: command("peer maintenance exit", [name]),
      done: `The bricks on ${name} are starting. Wait for them to heal before you stop another node.`,
    }),
  });
}

export function removeNode(peer) {
  open({
    title: `Remove node ${peer.name}`,
    verb: "Remove node",
    intro: "The node must have no bricks.",
    fields: [!isUp(peer) && { name: "force", label: "The node will never come back", type: "check", hint: "--force" }],
    request: ({ force }) => ({
      method: "DELETE",
      path: withQuery(at`peers/${peer.id}`, { force }),
      command: command("peer remove", [peer.name], { force }),
      danger: peer.name,
      done: `${peer.name} has left the cluster.`,
      closed: () => go("nodes"),
    }),
  });
}

export function saveStore() {
  open({
    title: "Save a snapshot of the store",
    verb: "Save snapshot",
    request: () => ({
      method: "POST",
      path: "cluster/snapshots",
      command: command("cluster snapshot create"),
      done: "The snapshot was saved.",
    }),
  });
}
