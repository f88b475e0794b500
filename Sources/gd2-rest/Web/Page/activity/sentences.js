// Describes jobs, events and history records in sentences. Unknown kinds fall back to their names.
import { capitalized, list, sentence } from "../lib/format.js";

const withoutIDs = data => Object.entries(data).filter(([key]) => !/(^|[.-])id$/.test(key));
const pairs = entries => entries.map(([key, value]) => `${key} ${value}`).join(", ");
const spaced = name => name.replace(/[-_.]/g, " ");

// The API names local callers by their user ID.
export const userText = by => (by === "uid 0" ? "root" : by);

// Turns "volume/gv0" into "volume gv0".
export const objectText = object =>
  object
    .replace(/^peer\//, "node/")
    .replace("/", " ")
    .replace(/^cluster$/, "the cluster");

// Turns create-volume of volume/gv0 into "Create volume gv0".
export function jobText({ operation, object }) {
  const phrase = spaced(operation),
    kind = object.split("/")[0];
  if (phrase.endsWith(` ${kind}`)) return `${capitalized(phrase.slice(0, -kind.length))}${objectText(object)}`;
  return `${capitalized(phrase)} ${phrase.includes(" ") ? "for" : "of"} ${objectText(object)}`;
}

// {KEY} stands for a field of the event's data.
const EVENTS = {
  "volume.renamed": "Volume {volume.old-name} was renamed to {volume.name}",
  "volume.expanded": "Volume {volume.name} was expanded",
  "volume.shrunk": "Bricks were removed from volume {volume.name}",
  "volume.brick.replaced": "A brick of volume {volume.name} was replaced",
  "volume.rebalance.started": "A rebalance of volume {volume.name} started",
  "volume.rebalance.stopped": "The rebalance of volume {volume.name} was stopped",
  "volume.shrink.started": "The removal of bricks from volume {volume.name} started",
  "volume.shrink.stopped": "The removal of bricks from volume {volume.name} was stopped",
  "volume.health.changed": "Volume {volume.name} is now {condition}",
  "brick.connected": "Brick {peer.name}:{brick.path} of {volume.name} came online",
  "brick.disconnected": "Brick {peer.name}:{brick.path} of {volume.name} went offline",
  "peer.added": "Node {peer.name} joined the cluster",
  "peer.removed": "Node {peer.name} was removed",
  "peer.connected": "Node {peer.name} is reachable again",
  "peer.disconnected": "Node {peer.name} became unreachable",
  "gateway.active": "A node started serving gateway {gateway.name}",
  "export.created": "Volume {volume.name} was exported as {export.name}",
  "repair.started": "Automatic repair of volume {volume.name} started replacing brick {old-brick} with {new-brick}",
  "repair.finished": "Automatic repair of volume {volume.name} replaced brick {old-brick} with {new-brick}",
  "repair.stopped": "Automatic repair stopped: {reason}",
  "trash.purged": "Brick {brick.path} of {volume.name} was deleted from the trash",
  "dependent.lost": "The {dependent.kind} {dependent.name} was lost",
  "networks.changed": "The cluster's networks were changed",
  afr_split_brain: "A file was found to be in split brain",
  bitrot_bad_file: "Bitrot detection found a corrupted file",
  quota_crossed_soft_limit: "A directory exceeded its soft quota limit",
  posix_health_check_failed: "A brick failed its disk check",
  volume_rebalance_complete: "The rebalance of volume {volume.name} completed on node {peer.name}",
  volume_rebalance_failed: "The rebalance of volume {volume.name} failed on node {peer.name}",
};
const SUBJECTS = {
  volume: "Volume {volume.name}",
  snapshot: "Snapshot {snapshot.name}",
  gateway: "Gateway {gateway.name}",
  export: "Export {export.name}",
  "smb-user": "SMB user {user.name}",
  georep: "Geo-replication of {volume.name} to {remote.host}::{remote.name}",
};

function place(data) {
  if (data.brick) return `brick ${data.brick}`;
  if (data["volume.name"]) return `volume ${data["volume.name"]}`;
  return data["peer.name"] ? `node ${data["peer.name"]}` : "the cluster";
}

function special(name, data) {
  const job = data["job.operation"] && jobText({ operation: data["job.operation"], object: data["job.object"] });
  const options = withoutIDs(data)
    .filter(([key]) => key !== "volume.name")
    .map(([key, value]) => `${key} was set to ${value}`);
  const verb = name.split(".").at(-1);
  // An active snapshot runs as a hidden volume, which is named after the snapshot's ID.
  if (name.startsWith("brick.") && /^[0-9a-f]{32}$/.test(data["volume.name"])) {
    return `A snapshot's brick on ${data["peer.name"]} ${verb === "connected" ? "came online" : "went offline"}`;
  }
  if (name === "volume.options.set") return `In ${place(data)}, ${list(options)}`;
  if (name === "volume.options.reset")
    return `Options of ${place(data)} were reset${data.options ? `: ${data.options}` : ""}`;
  if (name === "health.problem") return `${capitalized(place(data))}: ${data.message}`;
  if (name === "health.resolved") return `A problem with ${place(data)} was resolved (${data.code})`;
  if (name.startsWith("job."))
    return `The job "${job}" ${verb === "failed" ? "failed" : "was cancelled"}: ${data.error}`;
  if (name.startsWith("snapshot.") && !data["snapshot.name"])
    return `A snapshot of ${objectText(data["job.object"] ?? "")} was ${verb}`;
  return null;
}

function filled(template, data) {
  const keys = [...template.matchAll(/\{(.+?)\}/g)].map(match => match[1]);
  return keys.every(key => key in data) && template.replace(/\{(.+?)\}/g, (_, key) => data[key]);
}

export function eventText({ name, data = {} }) {
  const [kind, verb, ...rest] = name.split("."),
    details = pairs(withoutIDs(data));
  const template = EVENTS[name] ?? (SUBJECTS[kind] && !rest.length && `${SUBJECTS[kind]} was ${verb}`);
  const text = special(name, data) || (template && filled(template, data));
  // The fields of GlusterFS's own events vary, so they follow a sentence that uses none.
  if (text) return sentence(name.includes("_") && text === template && details ? `${text} (${details})` : text);
  return sentence(capitalized(spaced(name)) + (details && `: ${details}`));
}

export function eventMood({ name, data = {} }) {
  if (name === "health.problem") return data.severity === "error" ? "bad" : "warn";
  if (name === "volume.health.changed") return data.condition === "healthy" ? "good" : "warn";
  if (/failed|faulty|disconnected|split_brain|bad_file/.test(name)) return "bad";
  return /resolved|\.connected|finished|complete/.test(name) ? "good" : "info";
}

// What each operation does, with {} for its object.
const ACTIONS = {
  VolumeCreate: "create {}",
  VolumeStart: "start {}",
  VolumeStop: "stop {}",
  VolumeDelete: "delete {}",
  VolumeExpand: "grow {}",
  VolumeOptions: "set options of {}",
  VolumeReset: "reset options of {}",
  RebalanceStart: "rebalance {}",
  SelfHeal: "heal {}",
  SplitBrain: "resolve a split brain in {}",
  ReplaceBrick: "replace a brick of {}",
  ResetBrick: "rebuild a brick of {}",
  SnapshotCreate: "take a snapshot of {}",
  QuotaEnable: "enable quota on {}",
  QuotaDisable: "disable quota on {}",
  QuotaLimit: "set a quota limit on {}",
  ExportCreate: "export {}",
  DeviceAdd: "add a device to {}",
  EditPeer: "edit {}",
  DeletePeer: "remove {}",
  MaintenanceEnter: "start maintenance of {}",
  MaintenanceExit: "end maintenance of {}",
  UserSet: "set the role of {}",
  UserDelete: "delete {}",
  UserTokenCreate: "create a token for {}",
  UserTokenRevoke: "revoke a token of {}",
  WebLinkCreate: "create a sign-in link",
  WebSignIn: "sign in",
  WebSignOut: "sign out",
};
const PAST = {
  stop: "stopped",
  set: "set",
  reset: "reset",
  grow: "grew",
  take: "took",
  rebuild: "rebuilt",
  run: "ran",
  make: "made",
};
const past = verb => PAST[verb] ?? verb.replace(/([^aeiou])y$/, "$1i").replace(/e?$/, "ed");

// `summaries` maps each operation to the API's description, such as "Clone a snapshot."
export function historyText({ user, action, object, result }, summaries) {
  const summary = summaries.get(action)?.replace(/[.,].*/, "") ?? `call ${action}`;
  const general = summary.charAt(0).toLowerCase() + summary.slice(1) + (object === "cluster" ? "" : " ({})");
  const phrase = (ACTIONS[action] ?? general).replace("{}", () => objectText(object));
  const done = phrase.replace(/^\w+|(?<=^\w+ or )\w+/g, past);
  const attempt = { begun: "began to", failed: "could not", denied: "was not allowed to" }[result];
  return `${user} ${attempt ? `${attempt} ${phrase}` : done}.`;
}

export function historyDetail({ before, after, error, request, path }) {
  if (error) return sentence(error);
  const changed = Object.keys({ ...before, ...after }).filter(key => key in before);
  if (changed.length) return changed.map(key => `${key}: ${before[key]} → ${after[key] ?? "none"}`).join(", ");
  return (
    pairs(Object.entries(request).filter(([, value]) => value && value !== "false")) ||
    (path.includes("/snapshots/") ? path : "")
  );
}
