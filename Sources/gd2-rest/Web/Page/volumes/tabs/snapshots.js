import { at } from "../../lib/api.js";
import { moment } from "../../lib/format.js";
import { command, parseCount } from "../../lib/input.js";
import { use } from "../../lib/resources.js";
import { go } from "../../lib/router.js";
import { may } from "../../lib/session.js";
import { action, badge, card, loaded, twoLines } from "../../widgets/basics.js";
import { open } from "../../widgets/change.js";
import { timeZoneField } from "../../widgets/fields.js";
import { table } from "../../widgets/table.js";
import { startVolume, stopVolume } from "../changes.js";

export function snapshotsTab({ name, isStarted }) {
  const snapshots = use(at`snapshots?volume=${name}`, { every: 30 });
  const take = action("SnapshotCreate", "Take snapshot", () => takeSnapshot(name), { style: "primary" });
  return [
    card(
      "Snapshots",
      take,
      loaded(snapshots, lists =>
        table(
          "Snapshots",
          lists.flatMap(each => each.snaps).reverse(),
          {
            Name: snapshot => twoLines(snapshot.snapinfo.name, snapshot.description),
            Taken: snapshot => moment(snapshot["created-at"]),
            State: ({ snapinfo, warning }) =>
              warning
                ? twoLines(badge("warn", "incomplete"), warning)
                : snapinfo.state === "Started"
                  ? badge("good", "active")
                  : badge("quiet", "inactive"),
            Actions: ({ snapinfo: { name: about, state } }) => [
              state === "Started"
                ? action("SnapshotDeactivate", "Deactivate", () => toggle(about, "deactivate"), { about })
                : action("SnapshotActivate", "Activate", () => toggle(about, "activate"), { about }),
              action("SnapshotClone", "Clone", () => clone(about), { about }),
              action("SnapshotRestore", "Restore", () => restore(name, about, isStarted), { about, style: "risky" }),
              action("SnapshotDelete", "Delete", () => remove(about), { about, style: "risky" }),
            ],
          },
          { key: snapshot => snapshot.snapinfo.name, ifEmpty: "This volume has no snapshots." },
        ),
      ),
    ),
    may("SnapshotScheduleList") && schedules(name),
  ];
}

function schedules(volume) {
  const add = action("SnapshotScheduleSet", "Add schedule", () => schedule(volume));
  return card(
    "Schedules",
    add,
    loaded(use(at`snapshot-schedules?volume=${volume}`, { every: 60 }), all =>
      table(
        "Schedules",
        all,
        {
          Name: each => each.name,
          Every: each => `${each.every}, from ${each.at ?? "00:00"} ${each["time-zone"] ?? "UTC"}`,
          Keeps: each => each.keep,
          Next: each => each.next && moment(each.next),
          Actions: ({ name: about }) =>
            action("SnapshotScheduleDelete", "Remove", () => unschedule(volume, about), { about }),
        },
        { key: each => each.name, ifEmpty: "No snapshots are scheduled." },
      ),
    ),
  );
}

export function takeSnapshot(volume, scheduleName = "") {
  open({
    title: `Take a snapshot of ${volume}`,
    verb: "Take snapshot",
    fields: [
      { name: "name", label: "Name", value: scheduleName },
      { name: "description", label: "Description", isOptional: true },
      { name: "timestamp", label: "Append the time to the name", type: "check", value: Boolean(scheduleName) },
    ],
    request: ({ name, description, timestamp }) => ({
      method: "POST",
      path: "snapshots",
      body: { volname: volume, snapname: name, description, timestamp },
      command: command("snapshot create", [name, volume], { description, timestamp }),
      done: "The snapshot was taken.",
    }),
  });
}

function toggle(name, verb) {
  const title = verb === "activate" ? "Activate" : "Deactivate";
  open({
    title: `${title} snapshot ${name}`,
    verb: title,
    intro: "Clients can mount an active snapshot in read-only mode.",
    request: () => ({
      method: "POST",
      path: at`snapshots/${name}/${verb}`,
      body: {},
      command: command(`snapshot ${verb}`, [name]),
      done: `Snapshot ${name} is ${verb}d.`,
    }),
  });
}

function clone(name) {
  open({
    title: `Clone snapshot ${name}`,
    verb: "Clone",
    fields: [{ name: "clonename", label: "Name of the new volume" }],
    request: ({ clonename }) => ({
      method: "POST",
      path: at`snapshots/${name}/clone`,
      body: { clonename },
      command: command("snapshot clone", [clonename, name]),
      done: `Volume ${clonename} was created.`,
      closed: () => go("volumes", clonename),
      next: { label: "Start volume…", open: () => startVolume(clonename) },
    }),
  });
}

function restore(volume, name, isStarted) {
  if (isStarted) {
    const next = { label: "Restore snapshot…", open: () => restore(volume, name, false) };
    const why = `Restoring discards everything written since snapshot ${name}. The volume must be stopped first.`;
    return stopVolume(volume, { next, why });
  }
  return open({
    title: `Restore ${volume} to snapshot ${name}`,
    verb: "Restore",
    intro: "Everything written since the snapshot will be lost. If in doubt, take another snapshot first.",
    request: () => ({
      method: "POST",
      path: at`snapshots/${name}/restore`,
      body: {},
      command: command("snapshot restore", [name]),
      danger: volume,
      done: `Volume ${volume} was restored.`,
      next: { label: "Start volume…", open: () => startVolume(volume) },
    }),
  });
}

function remove(name) {
  open({
    title: `Delete snapshot ${name}`,
    verb: "Delete snapshot",
    request: () => ({
      method: "DELETE",
      path: at`snapshots/${name}`,
      command: command("snapshot delete", [name]),
      danger: name,
      done: `Snapshot ${name} was deleted.`,
    }),
  });
}

function schedule(volume) {
  open({
    title: `Schedule snapshots of ${volume}`,
    verb: "Save schedule",
    fields: [
      { name: "name", label: "Name", value: `${volume}-nightly`, hint: "Replaces any schedule with the same name." },
      { name: "every", label: "Interval", value: "1d", hint: "Such as 15m, 6h, 1d or 1w." },
      { name: "time", label: "Start time", value: "00:00", hint: "As HH:MM." },
      timeZoneField(),
      { name: "keep", label: "Snapshots to keep", value: "7", hint: "Older ones are deleted." },
    ],
    request: ({ name, every, time, zone, keep }) => ({
      method: "POST",
      path: "snapshot-schedules",
      body: { name, volume, every, at: time, "time-zone": zone || undefined, keep: parseCount(keep, "snapshot count") },
      command: command("snapshot schedule set", [name, volume], { every, at: time, "time-zone": zone, keep }),
      done: "The schedule was saved.",
    }),
  });
}

function unschedule(volume, name) {
  open({
    title: `Remove schedule ${name}`,
    verb: "Remove schedule",
    request: () => ({
      method: "DELETE",
      path: at`snapshot-schedules/${volume}/${name}`,
      command: command("snapshot schedule delete", [name, volume]),
      done: "The schedule was removed. Existing snapshots were not deleted.",
    }),
  });
}
