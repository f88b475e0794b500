// Turns an event into a sentence and a mood.
import { capitalized, list, sentence } from "../lib/format.js";
import { EVENT_TEXTS } from "./event-texts.js";
import { jobText, objectText, pairs, spaced } from "./sentences.js";

const FIELD = /\{(.+?)\}/g;
const BAD = /failed|faulty|disconnected|exposed|split_brain|bad_file|^posix_(?!acl)/;
const WARNING = /widened|lost|reject|_usage|soft_limit|not_supported|repair\.stopped/;

function place(data) {
  if (data.brick) return `brick ${data.brick}`;
  if (data["volume.name"]) return `volume ${data["volume.name"]}`;
  return data["peer.name"] ? `node ${data["peer.name"]}` : "the cluster";
}

function fieldsOf(data, nodeName) {
  const object = data["job.object"];
  return {
    ...data,
    node: data["peer.name"] ?? (data["peer.id"] && nodeName(data["peer.id"])),
    place: place(data),
    object: object && objectText(object),
    job: object && jobText({ operation: data["job.operation"] ?? "", object }),
    kind: data["dependent.kind"] && spaced(data["dependent.kind"]),
    options: data.options?.replaceAll(",", ", "),
    get settings() {
      const options = Object.entries(data).filter(([key]) => !["volume.name", "volume.id"].includes(key));
      return list(options.map(([key, value]) => `${key} was set to ${value}`));
    },
  };
}

// Returns null for an event of a later version, or if a required field is missing. `nodeName` looks up a node's ID.
export function knownEventText({ name, data = {} }, nodeName = () => null) {
  const fields = fieldsOf(data, nodeName),
    entry = EVENT_TEXTS[name];
  const isComplete = text => [...text.matchAll(FIELD)].every(([, key]) => fields[key]);
  const template = typeof entry === "function" ? entry(fields) : entry;
  const chosen = template?.replace(/\[(.+?)\]/g, (_, part) => (isComplete(part) ? part : ""));
  return chosen && isComplete(chosen) ? sentence(chosen.replace(FIELD, (_, key) => fields[key])) : null;
}

function rawText({ name, data = {} }) {
  const details = pairs(Object.entries(data).filter(([key]) => !/(^|[.-])id$/.test(key)));
  return sentence(capitalized(spaced(name)) + (details && `: ${details}`));
}

export const eventText = (event, nodeName) => knownEventText(event, nodeName) ?? rawText(event);

export function eventMood({ name, data = {} }) {
  if (name === "health.problem") return data.severity === "error" ? "bad" : "warn";
  if (name === "volume.health.changed") return data.condition === "healthy" ? "good" : "warn";
  if (BAD.test(name)) return "bad";
  if (WARNING.test(name) || data.doubtful) return "warn";
  return /resolved|\.connected|finished|complete|succeeded/.test(name) ? "good" : "info";
}
