// The backups of the whole cluster: the state of each volume's backups, and the contents of each target.
import { runningJobs } from "../activity/feeds.js";
import { at } from "../lib/api.js";
import { list, moment } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { action, card, link, loaded, matches, pageTitle, searchBox } from "../widgets/basics.js";
import { table } from "../widgets/table.js";
import { setSchedule } from "./schedule.js";
import { backupTable, noTargets, READ_RARELY, statusTable, STORE, useTargets } from "./tables.js";

let search = "";
addEventListener("hashchange", () => (search = ""));
const searchField = () => searchBox("Search backups", search, text => (search = text));

export function view(target) {
  if (target) return targetView(target);
  const targets = useTargets(),
    names = targets.data?.map(each => each.name) ?? [];
  const add = action("BackupScheduleSet", "Add schedule", () => setSchedule(names), { style: "primary" });
  return [
    pageTitle("Backups", { actions: names.length > 0 && add }),
    may("JobList") && runningJobs(),
    card("Schedules and results", searchField(), loaded(use("backups"), statuses)),
    card("Targets", null, loaded(targets, targetTable)),
  ];
}

// Failures come first, so that a long list cannot hide them.
function statuses(all) {
  const found = all.filter(({ volume = STORE, target }) => matches(search, `${volume} ${target}`));
  return statusTable(
    "Schedules and results",
    found.sort((one, other) => other.failures.length - one.failures.length),
    { showsVolume: true, ifEmpty: all.length ? "No volume or target matches." : "No volume is being backed up." },
  );
}

function targetTable(targets) {
  if (!targets.length) return noTargets();
  return table(
    "Targets",
    targets,
    {
      Name: ({ name }) => link(name, "backups", name),
      Location: ({ url }) => url,
      Nodes: ({ nodes }) => (nodes.length ? list(nodes) : "All"),
    },
    { key: ({ name }) => name },
  );
}

// A target also has the backups of deleted volumes and of other clusters.
function targetView(target) {
  const backups = use(at`backup-targets/${target}/backups`, { ...READ_RARELY, events: /^backup\./ });
  const isFound = ({ volume = STORE, id, time }) => !search || matches(search, `${volume} ${id} ${moment(time)}`);
  return [
    pageTitle(target, { above: link("Backups", "backups") }),
    may("JobList") && runningJobs(),
    card(
      "Backups",
      searchField(),
      loaded(backups, all =>
        backupTable("Backups", all.filter(isFound), {
          showsVolume: true,
          ifEmpty: all.length ? "No backup matches." : "This target has no backups.",
        }),
      ),
    ),
  ];
}
