import { at } from "../../lib/api.js";
import { h } from "../../lib/dom.js";
import { command, parseList } from "../../lib/input.js";
import { use } from "../../lib/resources.js";
import { createGateway, createSMBUser, gatewayCard } from "../../nodes/gateways.js";
import { action, card, copyable, loaded, twoLines } from "../../widgets/basics.js";
import { open } from "../../widgets/change.js";
import { table } from "../../widgets/table.js";

export function exportsTab({ name }) {
  const gateways = use("gateways", { every: 30 });
  const create = () =>
    gateways.data.length
      ? createExport(
          name,
          gateways.data.map(gateway => gateway.name),
        )
      : createGateway(gateway => ({ label: "Create export…", open: () => createExport(name, [gateway]) }));
  const tools = [
    action("SMBUserCreate", "Add SMB user", createSMBUser),
    gateways.data && action("ExportCreate", "Create export", create, { style: "primary" }),
  ];
  return [
    card(
      "NFS and SMB exports",
      tools,
      loaded(use("exports", { every: 60 }), all =>
        table(
          "Exports",
          all.filter(each => each.volume === name),
          {
            Name: each => twoLines(h("b", each.name), `${each.path} through ${each.gateway}`),
            Address: each => (each.paused ? "Paused until the volume is started" : addresses(each)),
            Access: ({ options, smb }) =>
              twoLines(
                options["read-only"] ? "Read-only" : "Read and write",
                [
                  options.clients?.join(", "),
                  smb && (options.guest ? "guests" : options.users?.join(", ") || "all SMB users"),
                ]
                  .filter(Boolean)
                  .join("; "),
              ),
            Actions: ({ name: about }) =>
              action("ExportDelete", "Delete", () => deleteExport(about), { about, style: "risky" }),
          },
          { key: each => each.name, ifEmpty: "This volume is not exported." },
        ),
      ),
    ),
    gatewayCard(gateways),
  ];
}

function addresses({ name, address, nfs, smb }) {
  const host = address.includes(":") ? `[${address}]` : address;
  return [nfs && copyable(`${host}:/${name}`, "NFS address"), smb && copyable(`//${host}/${name}`, "SMB address")];
}

const accessFields = [
  { name: "read-only", label: "Read-only", type: "check" },
  {
    name: "root-squash",
    label: "Treat root as anonymous",
    type: "check",
    when: values => values.protocol !== "smb",
  },
  {
    name: "any-port",
    label: "Allow NFS from ports above 1023",
    type: "check",
    hint: "Any user of an allowed client can then claim any user ID.",
    when: values => values.protocol !== "smb",
  },
  {
    name: "guest",
    label: "Allow SMB without a password",
    type: "check",
    when: values => values.protocol !== "nfs",
  },
];

function createExport(volume, gateways) {
  open({
    title: `Export ${volume}`,
    verb: "Create export",
    fields: [
      { name: "protocol", label: "Protocol", type: "radio", options: { nfs: "NFS", smb: "SMB", both: "Both" } },
      {
        name: "gateway",
        label: "Gateway",
        type: "select",
        options: Object.fromEntries(gateways.map(name => [name, name])),
      },
      {
        name: "directory",
        label: "Directory",
        value: "/",
        hint: "Relative to the volume's root. gd2 creates the directory if it does not exist.",
      },
      { name: "name", label: "Name", isOptional: true, hint: "Defaults to the exported directory or volume name." },
      {
        name: "clients",
        label: "Clients",
        isOptional: true,
        placeholder: "192.168.7.0/24",
        hint: "The addresses or subnets that may connect. Required for NFS.",
      },
      ...accessFields,
    ],
    request: ({ protocol, gateway, directory, name, clients, "any-port": anyPort, ...given }) => {
      const path = directory.replace(/^\/*/, "/"),
        served = { nfs: protocol !== "smb", smb: protocol !== "nfs" };
      const flags = Object.fromEntries(Object.entries(given).filter(([, isSet]) => isSet));
      return {
        method: "POST",
        path: "exports",
        body: {
          volume,
          gateway,
          path,
          name: name || undefined,
          ...served,
          options: { ...flags, clients: parseList(clients), "reserved-port": anyPort ? false : undefined },
        },
        command: command("export create", [volume + (path === "/" ? "" : path)], {
          gateway,
          ...served,
          name,
          clients: parseList(clients).join(","),
          ...flags,
          "no-reserved-port": anyPort,
        }),
        done: made => (made ? ["The export was created. Connect to:", ...addresses(made)] : "The export was created."),
      };
    },
  });
}

function deleteExport(name) {
  open({
    title: `Delete export ${name}`,
    verb: "Delete export",
    intro: "Clients of this export will lose access. The files are kept.",
    request: () => ({
      method: "DELETE",
      path: at`exports/${name}`,
      command: command("export delete", [name]),
      danger: name,
      done: "The export was deleted.",
    }),
  });
}
