// Backups, drills and restores. Where the volume's name is absent, they apply to the store.
import { at, get } from "../lib/api.js";
import { moment } from "../lib/format.js";
import { command } from "../lib/input.js";
import { open } from "../widgets/change.js";

export const STORE_WARNING = "Anyone who can read a backup of the store has the cluster's keys and other secrets.";
export const subjectText = name => (name ? `volume ${name}` : "the configuration store");
export const backupCommand = (verb, name, flags) =>
  command(`backup ${verb}`, name ? [name] : [], { store: !name, ...flags });

export function startBackup(name, initial) {
  open({
    title: `Back up ${subjectText(name)}`,
    verb: "Start backup",
    intro: !name && STORE_WARNING,
    fields: [
      {
        name: "target",
        label: "Target",
        value: initial,
        isOptional: true,
        hint: "Required if the cluster has more than one backup target.",
      },
    ],
    request: ({ target }) => ({
      method: "POST",
      path: name ? at`volumes/${name}/backups` : "cluster/backups",
      body: { target: target || undefined },
      command: backupCommand("create", name, { target }),
      done: "The backup has started as a job.",
    }),
  });
}

// Accepts a former name, as a restore does.
async function findVolume(nameOrID) {
  try {
    return await get(at`volumes/${nameOrID}`);
  } catch (error) {
    if (error.status !== 404) throw error;
    const name = error.fields?.["renamed-to"];
    return name && get(at`volumes/${name}`);
  }
}

// The volume may have been renamed, and its name may now belong to an unrelated volume.
async function destination({ origin, volume }) {
  const [own, namesake] = await Promise.all([origin && findVolume(origin), findVolume(volume)]);
  return own ? own.name : namesake ? "" : volume;
}

export async function restore(backup) {
  const { id, target, time, volume, complete } = backup;
  const name = await destination(backup).catch(() => "");
  open({
    title: `Restore the backup of ${volume} from ${moment(time)}`,
    verb: "Start restore",
    intro: [
      !complete && "Files may be missing from this backup. ",
      "Existing files are kept, and the restored copies are saved next to them under new names.",
    ],
    precheck: async ({ to }) => (await findVolume(to))?.id,
    fields: [
      { name: "path", label: "File or directory", value: "/", hint: "Relative to the volume's root." },
      {
        name: "to",
        label: "Into volume",
        value: name,
        hint: "If the volume does not exist, gd2 creates it on the cluster's storage devices.",
      },
      { name: "overwrite", label: "Replace existing files instead", type: "check", hint: "--overwrite" },
    ],
    request: ({ path, to, overwrite }) => ({
      method: "POST",
      path: at`backup-targets/${target}/restore`,
      body: { volume, id, path, to, overwrite },
      command: command("backup restore", [target, volume], { id, path, to, overwrite }),
      dangerIfLost: to,
      done: "The restore has started as a job.",
    }),
  });
}

export function drill(name, target) {
  open({
    title: `Test the last backup of ${subjectText(name)}`,
    verb: "Start drill",
    request: () => ({
      method: "POST",
      path: name ? at`volumes/${name}/backup-drills` : "cluster/backup-drills",
      body: { target },
      command: backupCommand("drill", name, { target }),
      done: "The drill (a test restore) has started as a background job.",
    }),
  });
}

export function restoreStore({ id, target, time }) {
  open({
    title: `Restore the store backup from ${moment(time)}`,
    verb: "Start restore",
    intro: "The backup is added to a voter's store snapshots. The running cluster's configuration does not change.",
    request: () => ({
      method: "POST",
      path: at`backup-targets/${target}/restore`,
      body: { store: true, id },
      command: command("backup restore", [target], { store: true, id }),
      done: "The restore has started as a job.",
    }),
  });
}
