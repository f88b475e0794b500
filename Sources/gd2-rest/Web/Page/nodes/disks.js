// The disks that are attached to a node, whether or not they are devices.
import { at } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { bytes, sentence } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { action, badge, card, loaded, notice, quiet, twoLines } from "../widgets/basics.js";
import { table } from "../widgets/table.js";
import { addDevice } from "./device-changes.js";

export function disksCard(node) {
  if (!may("DiskScan")) return null;
  return card(
    "Disks",
    null,
    loaded(use(at`disks?peer=${node}`, { every: 30, events: /^peer\./ }), ([{ disks = [], problem } = {}]) =>
      problem ? notice("warn", sentence(problem)) : diskTable(node, disks),
    ),
  );
}

function diskTable(node, disks) {
  return table(
    "Disks",
    disks,
    {
      Disk: disk => twoLines(h("code", disk.path), bytes(disk.size)),
      Model: disk => disk.model ?? quiet("Unknown"),
      "Serial number": disk => (disk.serial ? h("code", disk.serial) : quiet("Unknown")),
      SMART: ({ smart }) => (smart ? badge(smart === "passed" ? "good" : "bad", smart) : quiet("Unknown")),
      State: disk => twoLines(disk.free ? badge("good", "free") : badge("quiet", "not free"), disk.reason),
      Actions: ({ free, path }) => free && action("DeviceAdd", "Add", () => addDevice(node, path), { about: path }),
    },
    { key: disk => disk.path, ifEmpty: "No disks were found on this node." },
  );
}
