import { runningJobs } from "../../activity/feeds.js";
import { startBackup } from "../../backups/changes.js";
import { setSchedule } from "../../backups/schedule.js";
import { backupTable, noTargets, READ_RARELY, statusTable, useTargets } from "../../backups/tables.js";
import { at } from "../../lib/api.js";
import { sentence } from "../../lib/format.js";
import { use } from "../../lib/resources.js";
import { may } from "../../lib/session.js";
import { action, card, empty, loaded, notice } from "../../widgets/basics.js";

export function backupsTab({ name, id }) {
  const names = useTargets().data?.map(target => target.name) ?? [];
  return [ownBackups(name, names), may("BackupList") && names.map(target => earlierBackups(name, id, target))];
}

function ownBackups(name, targetNames) {
  return loaded(use(at`volumes/${name}/backup-status`), targets => {
    const unused = targetNames.filter(each => !targets.some(({ target }) => target === each));
    const schedule =
      unused.length > 0 && action("BackupScheduleSet", "Add schedule", () => setSchedule(unused, { volume: name }));
    if (!targets.length) {
      return card(
        "Backups",
        [schedule, action("VolumeBackupCreate", "Back up now", () => startBackup(name), { style: "primary" })],
        unused.length ? empty(`This volume is not backed up. Available targets: ${unused.join(", ")}.`) : noTargets(),
      );
    }
    return [
      may("JobList") && runningJobs(`volume/${name}`),
      card("Targets", schedule, statusTable("Targets", targets)),
      backupList(name, targets),
    ];
  });
}

// The list is read again after each backup.
function backupList(name, targets) {
  const version = targets.map(each => each["last-good"]?.time).join();
  const backups = use(at`volumes/${name}/backups`, { ...READ_RARELY, version });
  const ifEmpty = "The targets have no backups of this volume.";
  return card("Backups", null, loaded(backups, all => backupTable("Backups", all, { ifEmpty })));
}

// A volume that was deleted and created again has a new ID, so its own list omits the older backups.
function earlierBackups(name, id, target) {
  const { data, error } = use(at`backup-targets/${target}/backups?volume=${name}`, READ_RARELY);
  const backups = data?.filter(backup => backup.origin !== id) ?? [],
    title = `Backups in ${target} from other volumes that were also named ${name}`;
  if (error) return notice("warn", sentence(`cannot list the backups in ${target}: ${error.message}`));
  return backups.length > 0 && card(title, null, backupTable(title, backups, { showsVolume: true }));
}
