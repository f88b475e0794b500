// What uses a volume, node or device, and the effect of each kind of change.
import { capitalized } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { badge, card, loaded, quiet, twoLines } from "./basics.js";
import { table } from "./table.js";

const MOODS = { follows: "good", pauses: "info", blocks: "warn", lost: "bad" };
const effectView = effect => (MOODS[effect] ? badge(MOODS[effect], effect) : quiet(capitalized(effect ?? "unknown")));

// `changes` maps each kind of change to the heading of its column.
export function dependentsCard(path, changes, title = "Used by") {
  const columns = { Name: ({ name, kind }) => twoLines(name, kind.replaceAll("-", " ")) };
  for (const [change, heading] of Object.entries(changes)) {
    columns[heading] = ({ effects }) => effectView(effects[change]);
  }
  return card(
    title,
    null,
    loaded(use(path, { every: 60 }), all => table(title, all, columns, { ifEmpty: "No dependents." })),
  );
}
