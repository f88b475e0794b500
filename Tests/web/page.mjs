// Checks the web page against the server's sources, without a browser or a build. Tests/lint runs it.
// Usage: node Tests/web/page.mjs
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import test from "node:test";
import { fileURLToPath } from "node:url";

process.chdir(fileURLToPath(new URL("../..", import.meta.url)));
const PAGE = "Sources/gd2-rest/Web/Page";
const read = path => readFileSync(path, "utf8");
const captures = (text, pattern) => [...text.matchAll(pattern)].map(match => match[1]);
const filesBelow = directory =>
  readdirSync(directory, { withFileTypes: true }).flatMap(entry =>
    entry.isDirectory() ? filesBelow(join(directory, entry.name)) : [join(directory, entry.name)],
  );

// Node.js 18 loads a .js file as a module only below a package.json, which the page does not have.
function moduleURL(path) {
  const text = read(path).replace(/from "(\..+?)"/g, (_, other) => `from "${moduleURL(join(dirname(path), other))}"`);
  return `data:text/javascript;base64,${Buffer.from(text).toString("base64")}`;
}

const load = path => import(moduleURL(join(PAGE, path)));
const { EVENT_TEXTS } = await load("activity/event-texts.js");
const { eventMood, eventText, knownEventText } = await load("activity/events.js");
const { parseDuration } = await load("lib/input.js");

const sources = filesBelow("Sources")
  .filter(path => path.endsWith(".swift"))
  .map(path => ({ name: basename(path, ".swift"), text: read(path) }));
const find = (file, pattern) => sources.flatMap(({ name, text }) => (name === file ? captures(text, pattern) : []));
const prefixed = (prefix, names) => names.map(name => `${prefix}.${name}`);
const VERB = /event(?:: |\()"([a-z.-]+)"/g,
  PAIR = /\("([a-z.-]+)", "[A-Z_]+"\)/g;
const lineIn = (file, start) => find(file, new RegExp(`${start}(.*)`, "g")).join();

// The files that compute an event's name, and the names that they can produce.
const COMPUTED = {
  StoredEvents: find("StoredEvents", /case \w+ = "(.+)"/g),
  DaemonEventListener: find("DaemonEvent", /\d+: "(\w+)"/g).map(name => name.toLowerCase()),
  AnnouncedHealth: find("AnnouncedHealth", /static let \w+ = "(.+)"/g),
  CredentialRoutes: find("CredentialRoutes", /"(credential\.[a-z.-]+)"/g),
  "StoredEvent+Changes": prefixed("snapshot", captures(lineIn("StoredEvent+Changes", "let what"), /"(\w+)"/g)),
  RebalanceEvents: captures(lineIn("RebalanceEvents", "let work"), PAIR).flatMap(work =>
    prefixed(`volume.${work}`, captures(lineIn("RebalanceEvents", "let verb"), PAIR)),
  ),
  SessionEvents: prefixed("georep", find("SessionEvents", PAIR)),
  "ExportChange+Gateways": prefixed("gateway", find("ExportChange+Gateways", VERB)),
  "ExportChange+Users": prefixed("smb-user", find("ExportChange+Users", VERB)),
  "Export+Access": prefixed("export", find("ExportChange+Exports", VERB)),
};

function emittedEvents() {
  const calls = /(?:FeatureEvent|StoredEvent|\.init)\(\s*([^,]+),\s*gluster:/g;
  const names = sources.flatMap(({ name, text }) =>
    captures(text, calls).flatMap(argument => {
      if (/^"[\w.-]+"$/.test(argument)) return [argument.slice(1, -1)];
      // These calls store a FeatureEvent.
      if (["event.name", "$0.name"].includes(argument)) return [];
      assert(COMPUTED[name], `${name}.swift computes an event's name (${argument}): use a literal, or extend COMPUTED`);
      return COMPUTED[name];
    }),
  );
  return [...new Set(names)];
}

test("every event has a text, and every text has an event", () => {
  const names = emittedEvents();
  const missing = names.filter(name => !EVENT_TEXTS[name]);
  assert.deepEqual(missing, [], `add ${missing} to ${PAGE}/activity/event-texts.js`);
  assert.deepEqual(Object.keys(EVENT_TEXTS).sort(), names.sort());
});

test("every text is a sentence that needs only fields that gd2 writes", () => {
  const emitters = sources.filter(({ text }) => /(Feature|Stored)Event\b/.test(text));
  const keys = emitters.flatMap(({ text }) => captures(text, /"([a-z.-]+)"[:\]]/g));
  const data = { ...Object.fromEntries(keys.map(key => [key, "x"])), operation: "backup" };
  for (const name of Object.keys(EVENT_TEXTS)) {
    const isFromGlusterFS = name.includes("_");
    const text = knownEventText({ name, data: isFromGlusterFS ? {} : data });
    assert.match(text ?? "", /^[A-Z][^{}[\]]+\.$/, `${name}: ${text}`);
  }
  const operations = find("BackupRun", /enum Operation.*\s+case (.*)/g)[0].split(", ");
  for (const operation of operations) {
    assert(knownEventText({ name: "backup.succeeded", data: { operation, target: "usb" } }), operation);
  }
});

test("texts name their objects, and never interpret data", () => {
  const backup = { target: "usb", "volume.name": "gv1" };
  const cases = [
    ["gateway.active", { "gateway.name": "office", "peer.id": "2" }, "Gateway office became active on node h2."],
    ["gateway.active", { "gateway.name": "office", "peer.id": "9" }, "Gateway office became active."],
    ["backup.succeeded", { ...backup, operation: "drill" }, "A test restore (drill) of volume gv1 from usb passed."],
    ["volume.options.set", { "user.id": "[{node}] $&" }, "In the cluster, user.id was set to [{node}] $&."],
    ["job.cancelled", { "job.operation": "start-volume", "job.object": "volume/a" }, 'The job "Start volume a" was cancelled.'],
    ["volume.renamed", { "volume.name": "a" }, "Volume renamed: volume.name a."],
    ["tape.ejected", { slot: "3", "peer.id": "2" }, "Tape ejected: slot 3."],
  ];
  for (const [name, data, text] of cases) assert.equal(eventText({ name, data }, id => id === "2" && "h2"), text);
});

test("a doubtful backup is not shown as a success", () => {
  const event = { name: "backup.succeeded", data: { operation: "backup", target: "usb", doubtful: "true" } };
  assert.match(eventText(event), /may be missing/);
  assert.equal(eventMood(event), "warn");
});

test("every fix action has a button and a row in the manual", () => {
  const actions = find("Remedy", /action: "(.+?)"/g).sort();
  assert(actions.length > 0);
  assert.deepEqual(captures(read(`${PAGE}/overview/fixes.js`), /^ {2}"?([\w-]+)"?: /gm).sort(), actions);
  for (const action of actions) assert(read("docs/operators/web.md").includes(`\`${action}\``), action);
});

test("a duration needs an unambiguous unit", () => {
  assert.deepEqual(["0", "36h", "7 d"].map(text => parseDuration(text).seconds), [0, 129600, 604800]);
  for (const text of ["7", "1M", "-1d", "1.5d", "d"]) assert.throws(() => parseDuration(text), /invalid duration/);
});
