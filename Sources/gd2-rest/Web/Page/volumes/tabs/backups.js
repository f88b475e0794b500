import { runningJobs } from "../../activity/feeds.js";
import { at } from "../../lib/api.js";
import { h } from "../../lib/dom.js";
import { bytes, count, isKnown, moment, sentence } from "../../lib/format.js";
import { command } from "../../lib/input.js";
import { use } from "../../lib/resources.js";
import { may } from "../../lib/session.js";
import { action, badge, card, copyable, empty, loaded, notice, quiet, twoLines, when } from "../../widgets/basics.js";
import { open } from "../../widgets/change.js";
import { table } from "../../widgets/table.js";

// Options for lists that the server reads from the remote targets.
const READ_RARELY = { every: 3600, events: null, timeout: 70 };

export function backupsTab({ name, id }) {
  const allTargets = may("BackupTargetList") ? use("backup-targets", { every: 60 }).data : undefined;
  const names = allTargets?.map(target => target.name) ?? [];
  return [ownBackups(name, names), may("BackupList") && names.map(target => earlierBackups(name, id, target))];
}

function firstStep(name, targets) {
  if (!targets.length) {
    return empty(
      "This volume has no backups. Backups are stored in a target (S3, SFTP or a directory). To add a target, see:",
      copyable("glustercli backup target add --help"),
    );
  }
  return empty(
    `This volume has no backups. Available targets: ${targets.join(", ")}. To back it up daily, run:`,
    copyable(command("backup schedule", [name], { target: targets[0], every: "1d" })),
  );
}

function ownBackups(name, targetNames) {
  const start = (target = "") => startBackup(name, target);
  return loaded(use(at`volumes/${name}/backup-status`), targets => {
    if (!targets.length) {
      const button = action("VolumeBackupCreate", "Back up now", () => start(), { style: "primary" });
      return card("Backups", button, firstStep(name, targetNames));
    }
    const result = last => (last ? twoLines(when(last.time), last.text) : quiet("Never"));
    return [
      may("JobList") && runningJobs(`volume/${name}`),
      card(
        "Targets",
        null,
        targets.flatMap(({ target, failures }) =>
          failures.map(failure =>
            notice("bad", sentence(`the last ${failure.operation} to ${target} failed: ${failure.text}`)),
          ),
        ),
        table(
          "Targets",
          targets,
          {
            Target: each => [h("b", each.target), " ", each.job && badge("info", "running")],
            Schedule: each =>
              each.schedule
                ? twoLines(`Every ${each.schedule.every}`, each.next && `Next: ${moment(each.next)}`)
                : "Manual",
            "Last good backup": each => result(each["last-good"]),
            "Last drill": each => result(each["last-drill"]),
            Actions: ({ target: about, "last-good": good }) => [
              action("VolumeBackupCreate", "Back up now", () => start(about), { about }),
              good && action("VolumeBackupDrill", "Run drill", () => drill(name, about), { about }),
            ],
          },
          { key: each => each.target },
        ),
      ),
      backupList(name, targets),
    ];
  });
}

// The list is read again after each backup.
function backupList(name, targets) {
  const version = targets.map(each => each["last-good"]?.time).join();
  const backups = use(at`volumes/${name}/backups`, { ...READ_RARELY, version });
  return card("Backups", null, loaded(backups, all => backupTable("Backups", name, all)));
}

// A volume that was deleted and created again has a new ID, so its own list omits the older backups.
function earlierBackups(name, id, target) {
  const { data, error } = use(at`backup-targets/${target}/backups?volume=${name}`, READ_RARELY);
  const backups = data?.filter(backup => backup.origin !== id) ?? [],
    title = `Backups in ${target} from other volumes that were also named ${name}`;
  if (error) return notice("warn", sentence(`cannot list the backups in ${target}: ${error.message}`));
  return backups.length > 0 && card(title, null, backupTable(title, name, backups));
}

function backupTable(label, name, backups) {
  return table(
    label,
    [...backups].reverse(),
    {
      Taken: backup => twoLines(moment(backup.time), `${backup.id} in ${backup.target}`),
      State: backup => (backup.complete ? badge("good", "complete")
        : [badge("warn", backup.doubts ? "doubtful" : "incomplete"), " ", (backup.doubts ?? []).join("; ")]),
      Source: backup => (backup["from-snapshot"] ? "Snapshot" : "Live volume"),
      Contents: backup => isKnown(backup.files) && `${count(backup.files, "file")}, ${bytes(backup.size)}`,
      Actions: backup => action("BackupRestore", "Restore", () => restore(name, backup), { about: backup.id }),
    },
    { key: backup => backup.target + backup.id, ifEmpty: "The targets have no backups of this volume." },
  );
}

function startBackup(name, initial) {
  open({
    title: `Back up ${name}`,
    verb: "Start backup",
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
      path: at`volumes/${name}/backups`,
      body: { target: target || undefined },
      command: command("backup create", [name], { target }),
      done: "The backup has started as a job.",
    }),
  });
}

function restore(name, { id, target, time, volume }) {
  open({
    title: `Restore the backup from ${moment(time)}`,
    verb: "Start restore",
    intro: "Existing files are kept, and the restored copies are saved next to them under new names.",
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
      danger: overwrite && to,
      done: "The restore has started as a job.",
    }),
  });
}

function drill(name, target) {
  open({
    title: `Test the last backup of ${name}`,
    verb: "Start drill",
    request: () => ({
      method: "POST",
      path: at`volumes/${name}/backup-drills`,
      body: { target },
      command: command("backup drill", [name], { target }),
      done: "The drill (a test restore) has started as a background job.",
    }),
  });
}
