// Handles sign-in, selects the view from the URL, and keeps it up to date.
import { follow, pause, send, session } from "./api.js";
import * as cluster from "./cluster.js";
import { byId, fill, summarize } from "./dom.js";
import * as volume from "./volume.js";

let stream, redraw, isDue = false, isLoading = false;

function showView(view, title) {
  for (const name of ["sign-in", "cluster", "volume"]) byId(`${name}-view`).hidden = name !== view;
  byId("sign-out").hidden = !session.token;
  fill("title", title);
  document.title = `${title} - gd2`;
}

// A client certificate works without a token, so it is tried first.
async function load() {
  const name = location.hash.slice(1), view = name ? volume : cluster;
  const response = await send("GET", "permissions"), permissions = await response.json();
  session.actions = new Set(permissions.actions.filter(action => action.allowed).map(action => action.name));
  fill("user", `${permissions.user} (${permissions.role})`);
  if (!stream && !document.hidden) follow(refresh, (stream = new AbortController()).signal);
  const state = await view.load(name);
  if (name !== location.hash.slice(1)) return;
  (redraw = () => view.show(state))();
  showView(name ? "volume" : "cluster", name ? `Volume ${name}` : "Cluster");
  fill("trouble", response.headers.has("Gd2-Age-Seconds") ? "The store is unreachable. Showing the last known state." : "");
}

function failed(error, token) {
  summarize("", "");
  if (error.status !== 401) return fill("trouble", `Cannot refresh this page: ${error.message}`);
  if (token !== session.token) return;
  if (token) fill("trouble", error.message);
  session.token = null;
  stopFollowing();
  fill("user");
  showView("sign-in", "Sign in");
}

// Runs one load at a time. The pause grows with the load's duration, to spare large clusters.
async function refresh() {
  isDue = true;
  if (isLoading) return;
  isLoading = true;
  while (isDue && !document.hidden) {
    isDue = false;
    const began = performance.now();
    await loadOnce();
    await pause(1000 + Math.min(3 * (performance.now() - began), 10000));
  }
  isLoading = false;
}

function loadOnce() {
  const token = session.token;
  return load().catch(error => failed(error, token));
}

function stopFollowing() {
  stream?.abort();
  stream = null;
}

byId("sign-in").onsubmit = event => {
  event.preventDefault();
  session.token = event.target.elements.token.value.replace(/[^!-~]/g, "");
  event.target.reset();
  loadOnce().then(() => byId("title").focus());
};
byId("sign-out").onclick = () => {
  session.token = null;
  location.reload();
};
byId("unencrypted").hidden = isSecureContext;
byId("filter").oninput = () => redraw();
byId("change").onclose = refresh;
window.onhashchange = () => {
  showView(null, "Loading…");
  loadOnce().then(() => byId("title").focus());
};
// Browsers allow few connections to one host, and a hidden tab needs none.
document.onvisibilitychange = () => document.hidden ? stopFollowing() : refresh();
refresh();
