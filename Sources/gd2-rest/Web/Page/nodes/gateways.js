// The gateways that serve NFS and SMB exports, and their users.
import { get } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { command, parseList } from "../lib/input.js";
import { action, badge, card, loaded, twoLines } from "../widgets/basics.js";
import { open } from "../widgets/change.js";
import { table } from "../widgets/table.js";

export function gatewayCard(resource) {
  const node = ({ name, state }) => [
    badge({ active: "good", standby: "quiet" }[state] ?? "warn", `${state}: ${name}`),
    " ",
  ];
  return card(
    "Gateways",
    action("GatewayCreate", "Create gateway", () => createGateway()),
    loaded(resource, all =>
      table(
        "Gateways",
        all,
        {
          Name: gateway => h("b", gateway.name),
          Address: gateway => h("code", gateway.address),
          Nodes: ({ nodes }) =>
            twoLines(
              nodes.map(node),
              nodes
                .filter(each => each.problem)
                .map(each => `${each.name}: ${each.problem}`)
                .join("; "),
            ),
          Exports: gateway => gateway.exports.join(", "),
        },
        { key: gateway => gateway.name, ifEmpty: "There are no gateways. Create one for NFS and SMB exports." },
      ),
    ),
  );
}

// `next` returns the change to offer afterwards, given the gateway's name.
export async function createGateway(next) {
  const peers = await get("peers").catch(() => []);
  const candidates = peers
    .filter(peer => peer.metadata._witness !== "true")
    .map(peer => peer.name)
    .sort()
    .slice(0, 3);
  open({
    title: "Create a gateway",
    verb: "Create gateway",
    intro: "Exports are served by a gateway: a floating address that moves to a standby node if the active node fails.",
    fields: [
      { name: "name", label: "Name", placeholder: "office" },
      {
        name: "address",
        label: "Address",
        placeholder: "192.168.7.50/24",
        hint: "An unused address in the nodes' subnet, with its prefix length.",
      },
      {
        name: "nodes",
        label: "Nodes",
        value: candidates.join(", "),
        hint: "These nodes must have keepalived, NFS-Ganesha and Samba installed.",
      },
    ],
    request: ({ name, address, nodes }) => ({
      method: "POST",
      path: "gateways",
      body: { name, address, nodes: parseList(nodes) },
      command: command("gateway create", [name], { address, nodes: parseList(nodes).join(",") }),
      done: `Gateway ${name} was created.`,
      next: next?.(name),
    }),
  });
}

export function createSMBUser() {
  open({
    title: "Add an SMB user",
    verb: "Add user",
    fields: [
      { name: "name", label: "Name" },
      {
        name: "password",
        label: "Password",
        type: "password",
        hint: "The password does not appear in the equivalent glustercli command, which reads it from standard input.",
      },
      { name: "repeated", label: "Password again", type: "password" },
    ],
    request: ({ name, password, repeated }) => {
      if (password !== repeated) throw new Error("the passwords do not match");
      return {
        method: "POST",
        path: "smb-users",
        body: { name, password },
        command: command("smb-user create", [name]),
        done: `SMB user ${name} was created.`,
      };
    },
  });
}
