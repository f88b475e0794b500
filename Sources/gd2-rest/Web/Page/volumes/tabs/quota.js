import { at } from "../../lib/api.js";
import { h } from "../../lib/dom.js";
import { bytes, isKnown, number } from "../../lib/format.js";
import { command, parseCount, parseSize } from "../../lib/input.js";
import { use } from "../../lib/resources.js";
import { action, card, empty, loaded, meter, notice } from "../../widgets/basics.js";
import { open } from "../../widgets/change.js";
import { table } from "../../widgets/table.js";

export function quotaTab({ name, isStarted }) {
  if (!isStarted) return card("Quota", null, empty("Start the volume to see its quota."));
  return loaded(use(at`quota/${name}`), ({ enabled, complete }) => {
    if (!enabled) {
      return card(
        "Quota",
        action("QuotaEnable", "Enable quota", () => toggle(name, true), { style: "primary" }),
        empty("Quota is off. Enable it to limit the disk usage or number of files in a directory."),
      );
    }
    const tools = [
      action("QuotaDisable", "Disable quota", () => toggle(name, false), { style: "risky" }),
      action("QuotaLimit", "Set limit", () => setLimit(name), { style: "primary" }),
    ];
    return card(
      "Quota",
      tools,
      !complete && notice("info", "Existing files are still being counted, so actual usage may be higher."),
      loaded(use(at`quota/${name}/limit`, { every: 30 }), directories => limits(name, directories)),
    );
  });
}

function limits(name, directories) {
  const rows = directories
    .flatMap(({ path, size, files, directories: subdirectories, ...rest }) => [
      { path, kind: "size", used: size, state: rest["size-limit"], format: bytes },
      {
        path,
        kind: "objects",
        used: isKnown(files) ? files + subdirectories : null,
        state: rest["object-limit"],
        format: number,
      },
    ])
    .filter(row => row.state);
  return table(
    "Limits",
    rows,
    {
      Directory: row => h("code", row.path),
      Limit: row => (row.kind === "size" ? "Size" : "Files and directories"),
      Used: ({ used, state, format }) => {
        const mood = state["limit-exceeded"] ? "bad" : state["soft-limit-exceeded"] ? "warn" : "info";
        return h(
          ".usage",
          isKnown(used) && meter(used / state.limit, "Used quota", mood),
          h(".detail", `${isKnown(used) ? format(used) : "Unknown"} of ${format(state.limit)}`),
        );
      },
      Actions: ({ path: about, kind }) => [
        action("QuotaLimit", "Edit", () => setLimit(name, about, kind), { about }),
        action("QuotaRemove", "Remove", () => removeLimit(name, about, kind), { about }),
      ],
    },
    { key: row => row.kind + row.path, ifEmpty: "No directory has a limit." },
  );
}

function toggle(name, isOn) {
  const verb = isOn ? "Enable" : "Disable";
  open({
    title: `${verb} quota on ${name}`,
    verb: `${verb} quota`,
    intro: !isOn && "All limits will be removed.",
    request: () => ({
      method: isOn ? "POST" : "DELETE",
      path: at`quota/${name}`,
      danger: !isOn && name,
      command: command(`quota ${verb.toLowerCase()}`, [name]),
      done: `Quota is ${verb.toLowerCase()}d.`,
    }),
  });
}

function setLimit(name, directory = "", initialKind = "size") {
  const options = { size: "Size", objects: "Number of files and directories" };
  open({
    title: `Set a directory quota on ${name}`,
    verb: "Set limit",
    fields: [
      {
        name: "path",
        label: "Directory",
        value: directory,
        placeholder: "/home/ann",
        hint: "An existing directory, relative to the volume's root.",
      },
      { name: "kind", label: "Limit the", type: "radio", options, value: initialKind },
      { name: "limit", label: "Limit", hint: values => (values.kind === "size" ? "Such as 10G." : "Such as 100000.") },
    ],
    request: ({ path, kind, limit }) => {
      const value = kind === "size" ? parseSize(limit).word : parseCount(limit, "limit");
      return {
        method: "POST",
        path: at`quota/${name}/limit`,
        body: { path, [kind === "size" ? "size-usage-limit" : "object-count-limit"]: value },
        command: command("quota set", [name, path], { [kind === "size" ? "size" : "files"]: value }),
        done: "The limit is set.",
      };
    },
  });
}

function removeLimit(name, path, kind) {
  open({
    title: `Remove the limit on ${path}`,
    verb: "Remove limit",
    request: () => ({
      method: "DELETE",
      path: at`quota/${name}/limit?path=${path}&type=${kind}`,
      command: command("quota delete", [name, path], { files: kind !== "size" }),
      done: "The limit was removed.",
    }),
  });
}
