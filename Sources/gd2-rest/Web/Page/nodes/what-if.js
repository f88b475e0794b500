// What the loss of a node, its zone or one of its devices would do. This changes nothing.
import { withQuery } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { sentence } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { conditionBadge } from "../volumes/health.js";
import { card, link, loaded } from "../widgets/basics.js";
import { table } from "../widgets/table.js";
import { zoneOf } from "./state.js";

const REBUILDS = {
  automatic: "Automatic",
  manual: "Manual",
  "no-space": "No space",
  impossible: "Impossible",
  unknown: "Unknown",
};
let chosen;

export function whatIfCard(peer, devices) {
  const zone = zoneOf(peer),
    node = peer.name;
  const failures = [
    ["This node fails", { node }],
    ...(zone ? [[`Zone ${zone} fails`, { zone }]] : []),
    ...devices.map(({ device }) => [`${device} fails`, { node, device }]),
  ].map(([label, query]) => ({ label, path: withQuery("what-if", query) }));
  const { path } = failures.find(failure => failure.path === chosen) ?? failures[0];
  const select = h(
    "select",
    { "aria-label": "Failure", value: path, onchange: event => (chosen = event.target.value) },
    failures.map(failure => h("option", { value: failure.path }, failure.label)),
  );
  return card(
    "What if",
    select,
    h(
      ".scrolling",
      loaded(use(path, { every: 60, atLatest: 300 }), ({ volumes }) =>
        table(
          "What if",
          volumes,
          {
            Volume: volume => link(volume.name, "volumes", volume.name),
            "Would be": volume => conditionBadge(volume.after),
            Rebuild: volume =>
              volume.reason
                ? h("details", h("summary", REBUILDS[volume.rebuild]), h(".detail", sentence(volume.reason)))
                : REBUILDS[volume.rebuild],
          },
          { key: volume => volume.name, ifEmpty: "No started volume would lose a brick." },
        ),
      ),
    ),
  );
}
