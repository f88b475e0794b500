// Changes to devices. Replacing one adds the new device, marks the old one if it has failed, and moves its bricks.
import { at, get } from "../lib/api.js";
import { bytes, sentence } from "../lib/format.js";
import { command, parseList } from "../lib/input.js";
import { fenceField } from "../volumes/brick-fields.js";
import { open } from "../widgets/change.js";

const pathOf = device =>
  at`devices/${device["peer-name"]}` + device.device.split("/").map(encodeURIComponent).join("/");
const argumentsOf = device => [device["peer-name"], device.device];
const isDisk = path => /^\/+dev\//.test(path.trim());

const pathField = label => ({
  name: "device",
  label,
  placeholder: "/dev/sdb",
  hint: "A disk (gd2 formats it) or a directory on a mounted file system (its contents are kept).",
});
const wipeField = {
  name: "wipe",
  label: "Erase the disk even if it has data",
  type: "check",
  hint: "--wipe",
  when: values => isDisk(values.device),
};

function addition(node, { device, wipe }, tags, overcommit) {
  const options = { wipe: wipe ? device : undefined, overcommit: overcommit === 1 ? undefined : overcommit };
  return {
    method: "POST",
    path: at`devices/${node}`,
    body: { device, tags, ...options },
    danger: isDisk(device) && device,
    command: command("device add", [node, device], { tags: tags.join(","), ...options }),
    done: `Device ${device} was added.`,
  };
}

// Scans again for each dialog, because a path can name another disk after a swap. Without a scan, paths are typed.
async function freeDisks(node) {
  const [found] = await get(at`disks?peer=${node}`).catch(() => []);
  return found?.disks.filter(disk => disk.free) ?? [];
}

const diskLabel = ({ path, size, model, serial, smart }) =>
  [path, bytes(size), model, serial && `serial ${serial}`, smart === "failing" && "FAILING"].filter(Boolean).join(", ");

export async function addDevice(node, chosen) {
  const disks = await freeDisks(node),
    isTyped = values => !disks.length || values.disk === "other";
  open({
    title: `Add a device to ${node}`,
    verb: "Add device",
    fields: [
      disks.length > 0 && {
        name: "disk",
        label: "Disk",
        type: "select",
        options: {
          "": "Choose a free disk",
          ...Object.fromEntries(disks.map(disk => [disk.path, diskLabel(disk)])),
          other: "Another disk or a directory",
        },
        value: disks.find(disk => disk.path === chosen)?.path,
        hint: values => !isTyped(values) && "gd2 formats the disk.",
      },
      { ...pathField("Path"), when: isTyped },
      { name: "tags", label: "Tags", isOptional: true, placeholder: "ssd, rack1" },
      { ...wipeField, when: values => isTyped(values) && isDisk(values.device) },
    ],
    request: values => addition(node, isTyped(values) ? values : { device: values.disk }, parseList(values.tags)),
  });
}

function edit(device, body) {
  return {
    method: "POST",
    path: pathOf(device),
    body,
    danger: body.state === "failed" && device.device,
    done: "The changes were saved.",
    command: command("device set", argumentsOf(device), { ...body, tags: body.tags && (body.tags.join(",") || ",") }),
  };
}

export function editDevice(device) {
  const options = {
    enabled: "Enabled",
    disabled: "Disabled: gets no new bricks",
    failed: "Failed: its bricks are treated as lost",
  };
  open({
    title: `Edit device ${device.device}`,
    verb: "Save",
    fields: [
      { name: "state", label: "State", type: "radio", options, value: device.state },
      { name: "tags", label: "Tags", isOptional: true, value: device.tags.join(", ") },
    ],
    request: ({ state, tags }) =>
      edit(device, { state, ...(parseList(tags).join() !== device.tags.join() && { tags: parseList(tags) }) }),
  });
}

export async function replaceDevice(old) {
  const node = old["peer-name"],
    known = await get(at`devices/${node}`).catch(() => []);
  open({
    title: `Replace device ${old.device}`,
    verb: "Continue",
    intro: "gd2 adds the new device, then rebuilds the old device's bricks on it. You can preview each step.",
    fields: [
      { ...pathField("New device"), suggestions: known.map(each => each.device).filter(path => path !== old.device) },
      wipeField,
      old.state !== "failed" && {
        name: "isFailed",
        label: "The old device has failed",
        type: "check",
        hint: "Any data that exists only on the old device will be lost.",
      },
    ],
    request: values => {
      const path = values.device.replace(/(.)\/+$/, "$1"),
        isNew = !known.some(each => each.device === path);
      if (path === old.device) return replacementInPlace(old, values);
      const steps = [
        isNew && ["Add device", addition(node, { ...values, device: path }, old.tags, old.overcommit)],
        values.isFailed && ["Mark as failed", edit(old, { state: "failed" })],
        [
          "Move bricks",
          {
            method: "POST",
            path: "device-moves",
            body: { peer: node, device: old.device, to: path },
            danger: old.device,
            command: command("device evacuate", argumentsOf(old), { to: path }),
            done: `The bricks are moving. When they have all moved, remove ${old.device} on this page.`,
          },
        ],
      ];
      return chain(`Replace device ${old.device}`, steps.filter(Boolean));
    },
  });
}

function replacementInPlace(old, values) {
  const options = { wipe: values.wipe ? old.device : undefined, failed: values.isFailed || undefined };
  return {
    method: "POST",
    path: "disk-replacements",
    body: { peer: old["peer-name"], path: old.device, ...options },
    danger: old.device,
    command: command("device replace", argumentsOf(old), options),
    done: ({ job, skipped }) =>
      [job ? "bricks are being rebuilt on the new disk" : "no brick was rebuilt", ...skipped].map(sentence).join(" "),
  };
}

// Returns the first request, which offers the rest in turn.
function chain(title, [[, request], ...rest]) {
  if (!rest.length) return request;
  const [[verb]] = rest;
  return {
    ...request,
    next: { label: `${verb}…`, open: () => open({ title, verb, request: () => chain(title, rest) }) },
  };
}

export function evacuate(device) {
  open({
    title: `Evacuate device ${device.device}`,
    verb: "Move bricks",
    fields: [fenceField],
    intro: "gd2 disables the device and rebuilds its bricks on other devices. Existing snapshots stay on this device.",
    request: values => ({
      method: "POST",
      path: "device-moves",
      body: { peer: device["peer-name"], device: device.device, fence: parseList(values.fence) },
      command: command("device evacuate", argumentsOf(device), { fence: parseList(values.fence) }),
      danger: device.device,
      done: "The bricks are moving.",
    }),
  });
}

export function removeDevice(device) {
  open({
    title: `Remove device ${device.device}`,
    verb: "Remove device",
    intro: "Any deleted bricks still in this device's trash will be permanently erased, along with their files.",
    request: () => ({
      method: "DELETE",
      path: pathOf(device),
      command: command("device remove", argumentsOf(device)),
      danger: device.device,
      done: "The device was removed.",
    }),
  });
}
