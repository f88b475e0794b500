// The whole cluster at a glance. No response grows with the number of volumes.
import { eventList, runningJobs } from "../activity/feeds.js";
import { h } from "../lib/dom.js";
import { bytes, count, isKnown, list, number, rate, sum } from "../lib/format.js";
import { connection, use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { isUp } from "../nodes/state.js";
import { volumeTable } from "../volumes/health.js";
import { action, card, fullness, link, loaded, meter, pageTitle, tile } from "../widgets/basics.js";
import { charts, latest, trend, useSamples } from "../widgets/charts.js";
import { icon } from "../widgets/icons.js";
import { errorCount, problemList, rootCauses, useProblems } from "./problems.js";

const VOLUMES_SHOWN = 6;
const createVolume = async () => (await import("../volumes/create.js")).createVolume();

export function view() {
  const summary = use("health/summary"),
    peers = use("peers", { every: 20 });
  const version =
    summary.data &&
    peers.data &&
    JSON.stringify([{ ...summary.data.conditions, healthy: undefined }, peers.data.map(isUp)]);
  // The slower reads wait for these two, so that they do not delay the first view.
  const isReady = [summary, peers].every(resource => resource.loadedAt);
  const doctor = may("Doctor") && (isReady ? useProblems(version) : {}),
    samples = may("Samples") && (isReady ? useSamples("samples", version) : {}),
    capacity = may("DeviceCapacity") && (isReady ? use("device-capacity", { every: 60, version }) : {});
  const space = capacity && capacity.data?.devices !== 0 ? deviceTile(capacity) : samples && brickTile(samples);
  return [
    pageTitle("Overview", { actions: action("VolumeCreate", "Create volume", createVolume, { style: "primary" }) }),
    h(".tiles", doctor && healthTile(doctor), nodeTile(peers), volumeTile(summary), space),
    doctor?.data?.findings.length > 0 && problemList(doctor.data.findings),
    runningJobs(),
    samples && charts(samples, "Totals without shared storage. Data with three replicas counts three times."),
    h(
      ".columns.wide-first",
      card(
        "Volumes",
        link("All volumes", "volumes"),
        loaded(summary, ({ worst, volumes }) =>
          volumeTable(worst.slice(0, VOLUMES_SHOWN), volumes ? "No volume is started." : "There are no volumes yet."),
        ),
      ),
      card(
        "Recent events",
        link("All events", "activity", "events"),
        loaded(use("events?limit=6", { every: 60 }), eventList),
      ),
    ),
  ];
}

const detail = (...content) => h(".detail", ...content);
const status = (mood, text) => h("span.status", { class: `${mood}-text` }, icon(mood), text);

// Shows "Unknown" instead of an outdated figure.
function figures(label, resource, content) {
  if (resource.error) return tile(label, status("quiet", "Unknown"), detail(resource.error.message));
  return resource.data ? tile(label, ...content(resource.data)) : tile(label, "…", detail("Checking"));
}

function healthTile(doctor) {
  if (connection.lostAt) return tile("Health", status("quiet", "Unknown"), detail("No connection"));
  return figures("Health", doctor, ({ findings, checks }) => {
    const causes = rootCauses(findings),
      errors = errorCount(findings);
    if (!causes.length) return [status("good", "Healthy"), detail(`${count(checks, "check")} passed`)];
    return [
      status(errors ? "bad" : "warn", count(causes.length, "problem")),
      detail(`${count(errors, "error")}, ${count(causes.length - errors, "warning")}`),
    ];
  });
}

function nodeTile(peers) {
  return figures("Nodes", peers, all => {
    const down = all.filter(peer => !isUp(peer)),
      resting = all.filter(peer => peer.maintenance);
    const names = some => (some.length > 3 ? count(some.length, "node") : list(some.map(peer => peer.name)));
    const notes = [down.length && `${names(down)} unreachable`, resting.length && `${names(resting)} in maintenance`];
    return [
      link(`${all.length - down.length} of ${all.length} up`, "nodes"),
      h(
        ".detail",
        { class: down.length ? "bad-text" : resting.length ? "warn-text" : null },
        notes.filter(Boolean).join(", ") || "All reachable",
      ),
    ];
  });
}

function volumeTile(summary) {
  return figures("Volumes", summary, ({ volumes, conditions }) => {
    const started = sum(Object.values(conditions)),
      unwell = Object.entries(conditions).filter(([name]) => name !== "healthy");
    return [
      link(started ? `${number(conditions.healthy ?? 0)} of ${number(started)} healthy` : "None started", "volumes"),
      detail(
        h("span.warn-text", unwell.map(([name, amount]) => `${number(amount)} ${name}`).join(", ")),
        volumes > started && `${unwell.length ? ", " : ""}${number(volumes - started)} stopped`,
        volumes === started && !unwell.length && (volumes ? "All started" : "No volumes yet"),
      ),
    ];
  });
}

function deviceTile(capacity) {
  return figures("Capacity", capacity, ({ total, allocated, used, unmeasured }) => [
    [isKnown(used) ? bytes(used) : "Unknown", h("small", ` of ${bytes(total)}`)],
    !unmeasured && meter(fullness({ used, capacity: total }), "Used space"),
    detail(
      `${bytes(allocated)} allocated`,
      unmeasured > 0 && h("span.warn-text", `; usage unknown on ${count(unmeasured, "device")}`),
    ),
  ]);
}

// Without devices, the capacity is that of the bricks' file systems.
function brickTile(samples) {
  return figures("Capacity", samples, info => {
    const space = latest(info, "used"),
      traffic = latest(info, "read-rate");
    if (!space) return ["Unknown", detail("No usage data from online bricks")];
    const flow = traffic && `${rate(traffic["read-rate"] + traffic["write-rate"])} of traffic`;
    return [
      [bytes(space.used), h("small", ` of ${bytes(space.capacity)}`)],
      meter(fullness(space), "Used space"),
      detail(info["missing-nodes"].length ? `Excludes ${list(info["missing-nodes"])}` : trend(info) || flow),
    ];
  });
}
