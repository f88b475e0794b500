// The list of volumes. The server searches and pages it.
import { withQuery } from "../lib/api.js";
import { use } from "../lib/resources.js";
import { action, card, choice, loaded, pageTitle, searchBox, twoLines } from "../widgets/basics.js";
import { pager } from "../widgets/table.js";
import { createVolume } from "./create.js";
import { forecast, tolerance, volumeTable } from "./health.js";
import { volumeView } from "./volume.js";

const FILTERS = { "": "All", unhealthy: "Unhealthy", started: "Started", stopped: "Stopped" };
const query = { search: "", show: "", cursors: [] };
const narrow = change => Object.assign(query, change, { cursors: [] });

export function view(name, tab) {
  if (name) return volumeView(name, tab);
  const { search, show, cursors } = query;
  const path = withQuery("health/volumes", { limit: 25, search: search.trim(), show, continue: cursors.at(-1) });
  const volumes = use(path, { slot: "volumes" });
  const ifEmpty = search || show || cursors.length ? "No volume matches." : "There are no volumes yet.";
  return [
    pageTitle("Volumes", { actions: action("VolumeCreate", "Create volume", createVolume, { style: "primary" }) }),
    card(
      "All volumes",
      [
        searchBox("Search volumes", search, text => narrow({ search: text })),
        choice("Show", FILTERS, show, chosen => narrow({ show: chosen })),
      ],
      loaded(volumes, page =>
        volumeTable(page, ifEmpty, { Outlook: volume => twoLines(tolerance(volume), forecast(volume)) }),
      ),
      pager(cursors, volumes.next),
    ),
  ];
}
