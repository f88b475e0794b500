// Describes jobs and history records in sentences. Unknown kinds fall back to their names.
import { capitalized, sentence } from "../lib/format.js";

export const pairs = entries => entries.map(([key, value]) => `${key} ${value}`).join(", ");
export const spaced = name => name.replace(/[-_.]/g, " ");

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
