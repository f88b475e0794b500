// The whole cluster at a glance, as glustercli status shows it.
import { get, session } from "./api.js";
import { byId, bytes, count, element, summarize, table, word } from "./dom.js";

const MOODS = { healthy: "good", degraded: "warn", unknown: "warn", "read-only": "bad", unavailable: "bad" };
const CONSEQUENCES_SHOWN = 5;
const time = text => new Date(text).toLocaleString();
const latest = items => items.slice(-8).reverse();
const isUp = peer => peer.online || peer.self;
const isWanted = item => item.name.toLowerCase().includes(byId("filter").value.trim().toLowerCase());

export async function load() {
  const [volumes, health, peers, jobs, events, doctor, plugins] = await Promise.all([
    get("volumes"), session.actions.has("Doctor") ? null : get("health/volumes"), get("peers"), get("jobs"), get("events"),
    session.actions.has("Doctor") ? get("doctor") : null, session.actions.has("PluginList") ? get("plugins") : [],
  ]);
  return { volumes, health: health ?? doctor.volumes, peers, jobs, events, plugins, findings: doctor?.findings };
}

export function show({ volumes, health, peers, jobs, events, plugins, findings }) {
  const problems = findings?.filter(finding => !finding.cause);
  const started = volumes.filter(volume => volume.state === "Started");
  const counts = `${peers.filter(isUp).length} of ${count(peers.length, "node")} up, ${count(started.length, "volume")} started`;
  const mood = problem => problem.severity === "error" ? "bad" : "warn";
  if (!problems) summarize("", counts);
  else if (problems.length) summarize(mood(problems[0]), `${count(problems.length, "problem")}. ${counts}`);
  else summarize("good", `Healthy: ${counts}`);

  table("problems", ["Severity", "Where", "Why", "What to do"], (problems ?? []).map(problem => [
    word(mood(problem), problem.severity), `${problem.kind} ${problem.name ?? ""}`,
    element("span", {}, problem.why, ...consequences(problem, findings)),
    element("span", {}, problem.next, element("br"), element("code", {}, problem.command)),
  ]));
  showVolumes(volumes.filter(isWanted), health);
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

function consequences(problem, findings) {
  const id = [problem.code, problem.kind, problem.name].filter(Boolean).join(" ");
  const lines = findings.filter(finding => finding.cause === id).map(finding => `${finding.kind} ${finding.name ?? ""}: ${finding.why}`);
  if (lines.length > CONSEQUENCES_SHOWN) lines.splice(CONSEQUENCES_SHOWN, Infinity, `and ${lines.length - CONSEQUENCES_SHOWN} more`);
  return lines.length ? [element("ul", {}, ...lines.map(line => element("li", {}, line)))] : [];
}

function showVolumes(volumes, health) {
  const byVolume = new Map(health.map(info => [info.id, info]));
  const well = [], unwell = [];
  for (const volume of volumes) {
    const { condition, size, "tolerated-failures": tolerated, "full-at": fullAt } = byVolume.get(volume.id) ?? {};
    const link = element("a", { id: `link-${volume.name}`, href: `#${volume.name}` }, volume.name);
    const full = fullAt ? `, full by ${new Date(fullAt * 1000).toLocaleDateString()}` : "";
    (condition && condition !== "healthy" ? unwell : well).push([
      link, volume.state, condition ? word(MOODS[condition] ?? "warn", condition) : "", volume.type,
      volume.subvols.flatMap(set => set.bricks).length, condition ? count(tolerated, "node failure") : "",
      size ? `${bytes(size.used)} of ${bytes(size.capacity)}${full}` : "",
    ]);
  }
  table("volumes", ["Name", "State", "Health", "Type", "Bricks", "Tolerates", "Used"], [...unwell, ...well], { empty: "No volumes." });
}
