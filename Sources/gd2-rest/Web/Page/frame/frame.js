// The navigation around the current view. A section's code loads when it is first shown.
import { credentials } from "../lib/api.js";
import { draw, h } from "../lib/dom.js";
import { clock, sentence } from "../lib/format.js";
import { connection } from "../lib/resources.js";
import { href, route } from "../lib/router.js";
import { may, session, signOut, usePermissions } from "../lib/session.js";
import { empty, link, loaded, notice, pageTitle } from "../widgets/basics.js";
import { dialogs } from "../widgets/change.js";
import { dialogView } from "../widgets/dialog.js";
import { icon } from "../widgets/icons.js";
import { brand, signInView } from "./sign-in.js";

const SECTIONS = [
  { name: "", title: "Overview", needs: "HealthSummary", load: () => import("../overview/overview.js") },
  { name: "volumes", title: "Volumes", needs: "VolumeHealth", load: () => import("../volumes/list.js") },
  { name: "nodes", title: "Nodes", needs: "GetPeers", load: () => import("../nodes/list.js") },
  { name: "backups", title: "Backups", needs: "BackupStatusList", load: () => import("../backups/backups.js") },
  { name: "trash", title: "Trash", needs: "TrashList", load: () => import("../trash/trash.js") },
  { name: "activity", title: "Activity", needs: "JobList", load: () => import("../activity/activity.js") },
  { name: "users", title: "Users", needs: "UserList", load: () => import("../users/users.js") },
];

export function frame() {
  const [name = "", ...rest] = route(),
    section = SECTIONS.find(each => each.name === name);
  if (section && !section.code) loadCode(section);
  if (session.isRedeeming) return h(".loading", { key: "redeeming" }, "Signing in…");
  if (session.isSignedOut) {
    dialogs.length = 0;
    return signInView();
  }
  return loaded(usePermissions(), user =>
    h(
      ".frame",
      { key: "frame" },
      h("button.skip", { type: "button", onclick: () => document.querySelector("h1")?.focus() }, "Skip to content"),
      sidebar(section, user),
      h(
        "main",
        banners(),
        h(".view", { key: [name, rest[0]].join("/"), class: connection.lostAt && "outdated" }, content(section, rest)),
      ),
      dialogView(),
    ),
  );
}

function loadCode(section) {
  section.code = {};
  section
    .load()
    .then(
      module => (section.code.data = module.view),
      () => {
        section.code.error = new Error("cannot load this part of the page; reload the page to try again");
      },
    )
    .then(draw);
}

function content(section, rest) {
  if (section && may(section.needs)) return loaded(section.code, view => view(...rest));
  const text = section ? "Your role does not have access to this page." : "This page does not exist.";
  return [pageTitle(section?.title ?? "Not found"), h(".card", empty(text, link("Go to the volumes", "volumes")))];
}

function sidebar(current, { user, role, volumes }) {
  return h(
    "aside.sidebar",
    brand(),
    h(
      "nav",
      { "aria-label": "Sections" },
      SECTIONS.filter(section => may(section.needs)).map(section =>
        h(
          "a",
          { key: section.title, href: href(section.name), "aria-current": section === current && "page" },
          icon(section.name || "overview"),
          section.title,
        ),
      ),
    ),
    h(
      ".account",
      h("div", h("b", user), h(".role", volumes ? `${role} of ${volumes.join(", ")}` : role)),
      credentials.token && h("button", { type: "button", onclick: signOut }, "Sign out"),
    ),
  );
}

function banners() {
  const dismiss = h("button", { type: "button", onclick: () => (session.message = "") }, "Dismiss");
  return h(
    ".banners",
    connection.lostAt &&
      notice(
        "bad",
        `${location.hostname} has not responded since ${clock(connection.lostAt)}, ` +
          "so this page is out of date. Wait for the page to reconnect, or open it on another node.",
      ),
    !connection.lostAt &&
      connection.isStale &&
      notice(
        "warn",
        "This node cannot reach the store (etcd). The page shows the last known configuration, and changes will fail.",
      ),
    session.message && notice("warn", sentence(session.message), " You are still signed in. ", dismiss),
  );
}
