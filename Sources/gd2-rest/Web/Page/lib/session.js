// Signing in and out, and what the user may do.
import { credentials, send } from "./api.js";
import { draw } from "./dom.js";
import { connection, forgetAll, use } from "./resources.js";

// A client certificate works without a token, so the page first assumes that it is signed in.
export const session = { isSignedOut: false, isRedeeming: false, message: "" };
let allowed = new Set(),
  allowedBy;

// Returns the resource with the user's name and role.
export function usePermissions() {
  const permissions = use("permissions", { every: 60, events: null });
  if (permissions.data && permissions.data !== allowedBy) {
    allowedBy = permissions.data;
    allowed = new Set(allowedBy.actions.filter(action => action.allowed).map(action => action.name));
  }
  return permissions;
}

// `operation` is a route's ID, such as VolumeStop.
export const may = operation => allowed.has(operation);

function restart(state) {
  Object.assign(session, { isRedeeming: false, ...state });
  forgetAll();
}

connection.onRejected = error => {
  if (session.isSignedOut) return;
  const message = session.message || (credentials.token ? error.message : "");
  credentials.forget();
  restart({ isSignedOut: true, message });
};

// Accepts a token or a whole link, with any white space or quotes that were copied along.
export function signIn(pasted) {
  const text = pasted.replace(/[^!-~]|["']/g, ""),
    link = text.match(/gd2_web(:|%3A).*/i);
  if (link) return redeem(link[0]);
  const token = text.match(/gd2_.*/)?.[0];
  if (!token) return restart({ message: "expected a sign-in link, or a token that starts with gd2_" });
  credentials.save(token, { isSession: false });
  return restart({ isSignedOut: false, message: "" });
}

export async function redeem(text) {
  restart({ isRedeeming: true, message: "" });
  try {
    const token = text
      .replace(/%3A/gi, ":")
      .replace(/%40/g, "@")
      .match(/^gd2_web:[\w.:@-]+_[0-9a-f]{64}/)?.[0];
    if (!token) throw new Error("the sign-in link is incomplete; copy the whole line that glustercli web prints");
    const started = await (await send("POST", "web/session", { token })).json();
    if (credentials.isSession) await send("DELETE", "web/session").catch(() => {});
    credentials.save(started.token, { isSession: true });
    restart({ isSignedOut: false });
  } catch (error) {
    restart({ message: error.message });
  }
}

export async function signOut() {
  let message = "";
  if (credentials.isSession) {
    await send("DELETE", "web/session").catch(error => {
      if (error.status === 401) return;
      message =
        `this browser is signed out, but the session could not be ended on the server (${error.message}) ` +
        "and stays valid until it expires";
    });
  }
  credentials.forget();
  restart({ isSignedOut: true, message });
}

// Follows a sign-in or sign-out in another tab.
addEventListener("storage", () => {
  if (sessionStorage.getItem("token") === null) restart({ isSignedOut: false, message: "" });
  draw();
});
