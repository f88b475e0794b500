// The whole cluster at a glance, as glustercli status shows it.
import { get, session } from "./api.js";
import { byId, count, element, summarize, table, word } from "./dom.js";

// Maps the doctor's codes to a volume's health, worst first. Overview.swift uses the same labels.
const HEALTH = [
  ["VOLUME_UNWRITABLE", "bad", "not writable"], ["VOLUME_UNREACHABLE", "bad", "unreachable"],
  ["FILES_CORRUPTED", "bad", "corrupted files"], ["BRICK_OFFLINE", "bad", "degraded"],
  ["HEALS_PENDING", "warn", "healing"], ["BRICK_UNKNOWN", "warn", "unknown"],
  ["SPLIT_BRAIN_LAYOUT", "warn", "split-brain possible"],
];
const time = text => new Date(text).toLocaleString();
const latest = items => items.slice(-8).reverse();
const isUp = peer => peer.online || peer.self;
const isWanted = item => item.name.toLowerCase().includes(byId("filter").value.trim().toLowerCase());

export async function load() {
  const [volumes, peers, jobs, events, doctor, plugins] = await Promise.all([
    get("volumes"), get("peers"), get("jobs"), get("events"),
    session.actions.has("Doctor") ? get("doctor") : null, session.actions.has("PluginList") ? get("plugins") : [],
  ]);
  return { volumes, peers, jobs, events, plugins, problems: doctor?.findings };
}

export function show({ volumes, peers, jobs, events, plugins, problems }) {
  const started = volumes.filter(volume => volume.state === "Started");
  const counts = `${peers.filter(isUp).length} of ${count(peers.length, "node")} up, ${count(started.length, "volume")} started`;
  const mood = problem => problem.severity === "error" ? "bad" : "warn";
  if (!problems) summarize("", counts);
  else if (problems.length) summarize(mood(problems[0]), `${count(problems.length, "problem")}. ${counts}`);
  else summarize("good", `Healthy: ${counts}`);

  table("problems", ["Severity", "Where", "Why", "What to do"], (problems ?? []).map(problem => [
    word(mood(problem), problem.severity), `${problem.kind} ${problem.name ?? ""}`, problem.why,
    element("span", {}, problem.next, element("br"), element("code", {}, problem.command)),
  ]));
  showVolumes(volumes.filter(isWanted), peers, problems);
  table("nodes", ["Name", "State", "Address", "Role", "Version"], peers.filter(isWanted).map(peer => [
    peer.name, !isUp(peer) ? word("bad", "down") : peer.maintenance ? word("warn", "maintenance") : word("good", "up"),
    peer["client-addresses"][0], peer.role, peer.version,
  ]), { empty: "No nodes." });
  table("plugins", ["Name", "Health", "Description"], plugins.map(plugin => [
    plugin.name, plugin.problem ? word("warn", plugin.problem) : word("good", "healthy"), plugin.description,
  ]));
  const runningLast = [...jobs.filter(job => job.ended), ...jobs.filter(job => !job.ended)];
  table("jobs", ["Started", "Job", "By", "State"], latest(runningLast).map(job => [
    time(job.started), `${job.operation} ${job.object}`, job.by,
    job.error ? word("bad", `${job.state}: ${job.error.message}`) : job.progress.text,
  ]));
  table("events", ["Time", "Event", "Details"], latest(events).map(event => [
    time(event.timestamp), event.name,
    Object.entries(event.data ?? {}).filter(([key]) => !key.endsWith(".id")).map(pair => pair.join("=")).join(" "),
  ]));
}

function showVolumes(volumes, peers, problems) {
  const names = new Map(peers.map(peer => [peer.id, peer.name]));
  const codes = {};
  for (const problem of problems ?? []) (codes[`${problem.kind} ${problem.name}`] ??= []).push(problem.code);
  const well = [], unwell = [];
  for (const volume of volumes) {
    const bricks = volume.subvols.flatMap(set => set.bricks).map(brick => `brick ${names.get(brick["peer-id"])}:${brick.path}`);
    const found = [`volume ${volume.name}`, ...bricks].flatMap(object => codes[object] ?? []);
    const [, mood, text] = HEALTH.find(([code]) => found.includes(code)) ?? ["", "warn", "see problems"];
    const health = found.length ? word(mood, text) : problems && volume.state === "Started" ? word("good", "healthy") : "";
    const link = element("a", { id: `link-${volume.name}`, href: `#${volume.name}` }, volume.name);
    (found.length ? unwell : well).push([link, volume.state, health, volume.type, bricks.length]);
  }
  table("volumes", ["Name", "State", "Health", "Type", "Bricks"], [...unwell, ...well], { empty: "No volumes." });
}
