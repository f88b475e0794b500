// Loads what the current view reads, and keeps it up to date while the tab is visible.
import { credentials, send } from "./api.js";
import { draw } from "./dom.js";

// A resource is read again after this many times its last response time, so that an open page stays cheap.
const REST_FACTOR = 400;
const resources = new Map();
let timer, stream;

// `lostAt` is set while the node is unreachable, and `isStale` while the node cannot reach the store.
export const connection = { lostAt: null, isStale: false, onRejected: null };

// Returns { data, error, next }. `data` is undefined until the first response, and `next` is the next page's cursor.
//   every, atLatest   the shortest and longest time between reads, in seconds
//   slot              keeps the previous data while a new path loads, as when typing a search
//   version           reads again when this value changes
//   events            a pattern for the names of the events that cause a read, or null for none
//   timeout           in seconds; after that, the node counts as unreachable
export function use(path, { every = 15, atLatest = 60, slot = path, version, events = /./, timeout = 25 } = {}) {
  if (!resources.has(slot)) resources.set(slot, { loadedAt: 0, took: 0, eventRuns: 0 });
  const resource = resources.get(slot);
  if (resource.path !== path || (resource.version ?? version) !== version) resource.isDue = true;
  return Object.assign(resource, { path, every, atLatest, version, events, timeout, isUsed: true });
}

export function refresh() {
  for (const resource of resources.values()) resource.isDue = true;
  draw();
}

export function forgetAll() {
  resources.clear();
  stopFollowing();
  draw();
}

// Drops the resources that the last render did not use, and loads those that are due.
export function finishRender() {
  for (const [slot, resource] of resources) {
    if (!resource.isUsed) resources.delete(slot);
    resource.isUsed = false;
  }
  schedule();
}

function pause({ took, every, atLatest, hasEvent, eventRuns }) {
  const period = Math.min(Math.max(took * REST_FACTOR, every * 1000), Math.max(atLatest, every) * 1000);
  // The pause doubles while events keep coming, until it reaches the usual period.
  return hasEvent ? Math.min(Math.max(500, 2 * took) * 2 ** eventRuns, period) : period;
}

function dueAt(resource) {
  return resource.isDue ? 0 : resource.loadedAt + (resource.error?.status === 0 ? 5000 : pause(resource));
}

function schedule() {
  clearTimeout(timer);
  const waiting = [...resources.values()].filter(resource => !resource.isLoading);
  // A tab that was opened in the background loads once.
  if (document.hidden) return waiting.filter(resource => !resource.loadedAt).forEach(load);
  const now = performance.now();
  // Resources that are nearly due go along, so that the node and the browser wake up less often.
  for (const resource of waiting) if (dueAt(resource) <= now + 200) load(resource);
  const next = Math.min(...waiting.filter(resource => !resource.isLoading).map(dueAt));
  if (next < Infinity) timer = setTimeout(schedule, next - now);
}

async function load(resource) {
  const began = performance.now(),
    token = credentials.token;
  const isBurst = resource.hasEvent && began - resource.loadedAt < 2 * pause(resource);
  const eventRuns = isBurst ? resource.eventRuns + 1 : 0;
  Object.assign(resource, { isLoading: true, isDue: false, hasEvent: false, eventRuns });
  try {
    const response = await send("GET", resource.path, { signal: AbortSignal.timeout(resource.timeout * 1000) });
    const next = response.headers.get("Link")?.match(/continue=(\w+)/)?.[1];
    Object.assign(resource, { data: await response.json(), next, error: null });
    Object.assign(connection, { lostAt: null, isStale: response.headers.has("Gd2-Age-Seconds") });
    follow();
  } catch (error) {
    resource.error = Object.assign(error, { status: error.status ?? 0 });
    // Without a connection, the page keeps the last state and marks it as outdated.
    if (error.status) resource.data = undefined;
    connection.lostAt = error.status ? null : (connection.lostAt ?? new Date());
    if (error.status === 401 && token === credentials.token) connection.onRejected(error);
  }
  // One slow response does not lengthen the pause.
  const loadedAt = performance.now(),
    lastTook = loadedAt - began,
    took = Math.min(lastTook, resource.lastTook ?? Infinity);
  Object.assign(resource, { isLoading: false, loadedAt, lastTook, took });
  draw();
}

// Reads the event stream with fetch, because EventSource cannot send a token. The next response restarts it.
async function follow() {
  if (stream || document.hidden || !resources.size) return;
  const own = (stream = new AbortController()),
    decoder = new TextDecoder();
  try {
    const reader = (await send("GET", "events/stream", { signal: own.signal })).body.getReader();
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const text = decoder.decode(part.value);
      // An event that is split between two parts only waits for the periodic read.
      const names = [...text.matchAll(/"name":"([\w.-]+)"/g)].map(match => match[1]);
      if (names.length) noteEvents(names);
    }
  } catch (error) {
    // A role that may not follow events relies on the periodic reads.
    if (error.status === 403) return;
  }
  if (stream !== own) return;
  stream = null;
  // The node may be down, or the token revoked.
  noteEvents(["peer.disconnected"]);
}

function noteEvents(names) {
  for (const resource of resources.values()) {
    if (names.some(name => resource.events?.test(name))) resource.hasEvent = true;
  }
  schedule();
}

function stopFollowing() {
  stream?.abort();
  stream = null;
}

// Browsers allow few connections to one host, and a hidden tab needs none.
document.addEventListener("visibilitychange", () => (document.hidden ? stopFollowing() : refresh()));
