import { get } from "../lib/api.js";
import { brickArgument, command, parseBricks, parseCount, parseList, parseSize } from "../lib/input.js";
import { go } from "../lib/router.js";
import { open } from "../widgets/change.js";
import { bricksField, flagFields, flagsOf, forceField } from "./brick-fields.js";
import { startVolume } from "./changes.js";

const LAYOUTS = {
  replica3: ["Replica 3", "Three copies of every file. Tolerates one node failure."],
  arbiter: ["Replica 2 + arbiter", "Two copies, and a small third brick that breaks ties. Tolerates one node failure."],
  disperse: ["Dispersed", "Erasure coding uses less space than replicas, but is slower for small files."],
  replica2: ["Replica 2", "Two copies. Prone to split brain, so an arbiter is recommended."],
  distribute: ["No redundancy", "One copy. If a disk fails, the files on it are lost."],
};

const isBySize = values => values.source === "size",
  isFromBricks = values => !isBySize(values);
const isDispersed = values => values.layout === "disperse";

export async function createVolume() {
  // If this read fails, the dry run reports why.
  const hasDevices = (await get("devices").catch(() => null))?.length !== 0;
  open({
    title: "Create a volume",
    verb: "Create volume",
    request,
    fields: [
      { name: "name", label: "Name", hint: "Letters, digits, - and _" },
      {
        name: "layout",
        label: "Layout",
        type: "select",
        hint: values => LAYOUTS[values.layout][1],
        options: Object.fromEntries(Object.entries(LAYOUTS).map(([value, [label]]) => [value, label])),
      },
      { name: "data", label: "Data bricks in each set", value: "2", when: isDispersed },
      { name: "redundancy", label: "Redundancy bricks in each set", value: "1", when: isDispersed },
      {
        name: "source",
        label: "Storage",
        type: "radio",
        options: { size: "By size", bricks: "From bricks" },
        value: hasDevices ? "size" : "bricks",
        hint: hasDevices ? "" : "To have gd2 create the bricks, first add storage devices on each node's page.",
      },
      {
        name: "size",
        label: "Size",
        placeholder: "100G",
        hint: "gd2 creates the bricks on the cluster's storage devices.",
        when: isBySize,
      },
      { name: "tags", label: "Device tags", isOptional: true, isAdvanced: true, when: isBySize },
      bricksField(
        "One NODE:/PATH per line. Consecutive bricks form a replica or disperse set. List any arbiter last in its set.",
        isFromBricks,
      ),
      ...flagFields(isFromBricks),
      forceField,
    ],
  });
}

// Returns the size of a set, and its description for a request by size, for a request with bricks, and for glustercli.
function layoutOf(values) {
  if (values.layout === "distribute") return { set: { type: "distribute" }, args: [] };
  if (isDispersed(values)) {
    const redundancy = parseCount(values.redundancy, "number of redundancy bricks");
    const count = parseCount(values.data, "number of data bricks") + redundancy;
    return {
      count,
      bySize: { disperse: count, "disperse-redundancy": redundancy },
      set: { type: "disperse", "disperse-count": count, "disperse-redundancy": redundancy },
      args: ["disperse", count, "redundancy", redundancy],
    };
  }
  const bySize = { replica3: { replica: 3 }, replica2: { replica: 2 }, arbiter: { replica: 2, arbiter: 1 } }[
    values.layout
  ];
  const count = bySize.replica + (bySize.arbiter ?? 0);
  return { count, bySize, set: { type: "replicate", ...bySize }, args: Object.entries(bySize).flat() };
}

function storageOf(values, layout) {
  if (isBySize(values)) {
    const size = parseSize(values.size),
      tags = parseList(values.tags);
    return {
      body: { size: size.bytes, ...layout.bySize, ...(tags.length && { "device-tags": tags }) },
      args: [],
      flags: { size: size.word, tags: tags.join(",") },
    };
  }
  const bricks = parseBricks(values.bricks),
    count = layout.count ?? bricks.length;
  if (bricks.length % count) throw new Error(`this layout needs a multiple of ${count} bricks, got ${bricks.length}`);
  const subvols = Array.from({ length: bricks.length / count }, (_, index) => ({
    ...layout.set,
    bricks: bricks.slice(index * count, (index + 1) * count),
  }));
  return { body: { subvols, flags: flagsOf(values) }, args: bricks.map(brickArgument), flags: flagsOf(values) };
}

function request(values) {
  const { name, force } = values,
    layout = layoutOf(values),
    storage = storageOf(values, layout);
  return {
    method: "POST",
    path: "volumes",
    body: { name, force, ...storage.body },
    command: command("volume create", [name, ...layout.args, ...storage.args], { ...storage.flags, force }),
    done: `Volume ${name} was created. Start it so that clients can mount it.`,
    closed: () => go("volumes", name),
    next: { label: "Start volume…", open: () => startVolume(name) },
  };
}
