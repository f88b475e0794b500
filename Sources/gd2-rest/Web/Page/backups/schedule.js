// Changes to backup schedules. Without a volume, they apply to the store.
import { at, get, withQuery } from "../lib/api.js";
import { capitalized } from "../lib/format.js";
import { parseCount, parseSize } from "../lib/input.js";
import { refresh } from "../lib/resources.js";
import { open } from "../widgets/change.js";
import { timeZoneField } from "../widgets/fields.js";
import { backupCommand, STORE_WARNING, subjectText } from "./changes.js";

const PERIODS = ["last", "hourly", "daily", "weekly", "monthly", "yearly"];
const periodText = period => (period === "last" ? "most recent" : period);

export function retentionText(keep = {}) {
  const rules = PERIODS.filter(period => keep[period]).map(period => `${keep[period]} ${periodText(period)}`);
  return rules.join(", ") || "all backups";
}

const SUBJECT_FIELDS = [
  { name: "volume", label: "Volume", when: values => !values.store },
  { name: "store", label: "Back up the configuration store instead", type: "check", hint: STORE_WARNING },
];

// A request replaces the whole schedule, so the form has every field, with its exact value.
function scheduleFields({ every = "1d", at: time, "time-zone": zone, "drill-every": drills, keep = {}, limit } = {}) {
  const advanced = { isOptional: true, isAdvanced: true };
  return [
    { name: "every", label: "Interval", value: every, hint: "Such as 6h, 1d or 1w." },
    {
      name: "time",
      label: "Start time",
      value: time,
      isOptional: true,
      hint: "As HH:MM. The default is 00:00, with an extra backup immediately.",
    },
    timeZoneField(zone),
    ...PERIODS.map(period => ({
      name: period,
      label: `${capitalized(periodText(period))} backups to keep`,
      value: String(keep[period] || ""),
      isOptional: true,
      isAdvanced: ["last", "hourly", "yearly"].includes(period),
      hint: period === "daily" && "Without any number, all backups are kept. Otherwise, the other backups are deleted.",
    })),
    { name: "drills", label: "Drill interval", value: drills, hint: 'The default is 1w. Or "never".', ...advanced },
    {
      name: "limit",
      label: "Bandwidth limit",
      value: limit && (limit % 2 ** 20 ? `${limit / 2 ** 10}K` : `${limit / 2 ** 20}M`),
      hint: "Per second, such as 10M.",
      ...advanced,
    },
  ];
}

// `current` has the `volume` and its `schedule`. Without `current`, the form includes the choice of a volume.
export function setSchedule(targets, current) {
  const volumeOf = values => (current ?? values).volume || undefined;
  open({
    title: current ? `Schedule backups of ${subjectText(current.volume)}` : "Schedule backups",
    verb: "Save schedule",
    intro: current && !current.volume && STORE_WARNING,
    fields: [
      ...(current ? [] : SUBJECT_FIELDS),
      { name: "target", label: "Target", type: "select", options: Object.fromEntries(targets.map(one => [one, one])) },
      ...scheduleFields(current?.schedule),
    ],
    precheck: values => requireSchedule(volumeOf(values), values.target, current?.schedule),
    request: values => scheduleRequest(volumeOf(values), values),
  });
}

// The form must not replace a schedule that it did not show, because that schedule may keep more backups.
async function requireSchedule(volume, target, shown) {
  const statuses = await get(volume ? at`volumes/${volume}/backup-status` : "backups");
  const stored = statuses.find(each => each.target === target && (volume || !each.volume))?.schedule;
  const text = schedule => schedule && JSON.stringify(scheduleFields(schedule));
  if (text(stored) === text(shown)) return;
  refresh();
  const cause = shown ? "another request has changed it" : `${subjectText(volume)} already has one for ${target}`;
  throw new Error(`cannot save the schedule: ${cause}; close this dialog and edit the current schedule`);
}

function scheduleRequest(volume, values) {
  const { target, every, time, zone, drills } = values;
  const times = { every, at: time || undefined, "time-zone": zone || undefined, "drill-every": drills || undefined };
  const rules = PERIODS.filter(each => values[each]).map(each => [each, parseCount(values[each], "number of backups")]);
  const keepFlags = Object.fromEntries(rules.map(([period, number]) => [`keep-${period}`, number]));
  const limit = values.limit ? parseSize(values.limit) : {};
  const schedule = { ...times, keep: Object.fromEntries(rules), limit: limit.bytes };
  return {
    method: "POST",
    path: "backup-schedules",
    body: { volume, store: !volume, target, schedule },
    command: backupCommand("schedule set", volume, { target, ...times, ...keepFlags, limit: limit.word }),
    dangerIfLost: volume ?? "store",
    done: "The schedule was saved.",
  };
}

export function removeSchedule(volume, target) {
  open({
    title: `Stop backing up ${subjectText(volume)} to ${target}`,
    verb: "Stop backing up",
    intro: "Existing backups are kept and no longer expire.",
    request: () => ({
      method: "DELETE",
      path: withQuery(at`backup-schedules/${target}`, { volume, store: !volume }),
      command: backupCommand("schedule delete", volume, { target }),
      done: `${capitalized(subjectText(volume))} is no longer backed up to ${target}.`,
    }),
  });
}
