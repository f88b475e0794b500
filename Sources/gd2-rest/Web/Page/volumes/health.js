// How a volume's health is shown in lists and titles.
import { count, day, isKnown } from "../lib/format.js";
import { badge, link, quiet, twoLines, usage } from "../widgets/basics.js";
import { table } from "../widgets/table.js";

const MOODS = { healthy: "good", "read-only": "bad", unavailable: "bad" };

export const conditionBadge = condition => badge(MOODS[condition] ?? "warn", condition);

export function healthBadge({ condition, state }) {
  return condition ? conditionBadge(condition) : badge("quiet", state === "created" ? "not started" : state);
}

export function tolerance({ "tolerated-failures": failures }) {
  if (!isKnown(failures)) return "";
  return failures ? `Tolerates ${count(failures, "node failure")}` : "Cannot tolerate a node failure";
}

export const forecast = ({ "full-at": time }) => (time ? `Full by ${day(time)} at this rate` : "");

export function volumeTable(volumes, ifEmpty, moreColumns = {}) {
  return table(
    "Volumes",
    volumes,
    {
      Name: volume => twoLines(link(volume.name, "volumes", volume.name), volume.layout),
      Health: healthBadge,
      ...moreColumns,
      Used: volume => (volume.size ? usage(volume.size) : volume.condition && quiet("Unknown")),
    },
    { key: volume => volume.id, ifEmpty },
  );
}
