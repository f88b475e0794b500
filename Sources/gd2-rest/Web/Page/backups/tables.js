// The parts that the backup page and a volume's backup tab share. A row without a volume is about the store.
import { h } from "../lib/dom.js";
import { bytes, count, date, isKnown, moment, sentence } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { action, badge, copyable, empty, link, quiet, twoLines, when } from "../widgets/basics.js";
import { table } from "../widgets/table.js";
import { drill, restore, restoreStore, startBackup } from "./changes.js";
import { removeSchedule, retentionText, setSchedule } from "./schedule.js";

export const STORE = "Configuration store";

// Options for lists that the server reads from the remote targets.
export const READ_RARELY = { every: 3600, events: null, timeout: 70 };

export const useTargets = () => (may("BackupTargetList") ? use("backup-targets", { every: 60 }) : { data: [] });

export function noTargets() {
  return empty(
    "Backups are stored in a target (S3, SFTP or a directory). To create a target, see:",
    copyable("glustercli backup target create --help"),
  );
}

export function statusTable(label, statuses, { showsVolume, ifEmpty } = {}) {
  // The long summaries would leave no space for the names of the volumes.
  const folded = (title, text) => h("details", h("summary", title), h(".detail", text));
  const result = last => (last ? (showsVolume ? folded : twoLines)(when(last.time), last.text) : quiet("Never"));
  return table(
    label,
    statuses,
    {
      ...(showsVolume && { Volume: ({ volume }) => (volume ? link(volume, "volumes", volume, "backups") : STORE) }),
      Target: ({ target, job, failures }) => [
        h("div", h("b", target), " ", job && badge("info", "running")),
        failures.map(({ operation, text }) => h(".bad-text", sentence(`the last ${operation} failed: ${text}`))),
      ],
      Schedule: scheduleView,
      "Last good backup": each => result(each["last-good"]),
      "Last good drill": each => result(each["last-drill"]),
      Actions: each => statusActions(each, showsVolume ? `${each.volume ?? STORE} to ${each.target}` : each.target),
    },
    { key: each => [each.volume, each.target].join("/"), ifEmpty },
  );
}

const nextView = time =>
  date(time) < Date.now() ? h("span.warn-text", `Due since ${moment(time)}`) : `Next: ${moment(time)}`;

function scheduleView({ schedule, next, paused }) {
  if (!schedule) return "Manual";
  const start = `${schedule.at ?? "00:00"} ${schedule["time-zone"] ?? "UTC"}`;
  return [
    twoLines(`Every ${schedule.every}, from ${start}`, `Keeps ${retentionText(schedule.keep)}`),
    h(".detail", paused ? "Paused until the volume is started" : next && nextView(next)),
  ];
}

function statusActions({ volume, target, schedule, "last-good": good }, about) {
  const subject = volume ? "Volume" : "Store",
    edit = () => setSchedule([target], { volume, schedule });
  return [
    action(`${subject}BackupCreate`, "Back up now", () => startBackup(volume, target), { about }),
    good && action(`${subject}BackupDrill`, "Run drill", () => drill(volume, target), { about }),
    action("BackupScheduleSet", "Schedule", edit, { about }),
    action("BackupScheduleDelete", "Remove", () => removeSchedule(volume, target), { about }),
  ];
}

export function backupTable(label, backups, { showsVolume, ifEmpty }) {
  const start = backup => (backup.volume ? restore(backup) : restoreStore(backup));
  return table(
    label,
    [...backups].reverse(),
    {
      ...(showsVolume && { Volume: backup => twoLines(backup.volume ?? STORE, `ID ${backup.origin.slice(0, 8)}`) }),
      Taken: backup => twoLines(moment(backup.time), `${backup.id} in ${backup.target}`),
      State: ({ complete, doubts }) =>
        complete
          ? badge("good", "complete")
          : [badge("warn", doubts?.length ? "doubtful" : "incomplete"), " ", doubts?.join("; ")],
      Source: backup => (backup["from-snapshot"] || !backup.volume ? "Snapshot" : "Live volume"),
      Contents: backup => isKnown(backup.files) && `${count(backup.files, "file")}, ${bytes(backup.size)}`,
      Actions: backup => action("BackupRestore", "Restore", () => start(backup), { about: backup.id }),
    },
    { key: backup => backup.target + backup.id, ifEmpty },
  );
}
