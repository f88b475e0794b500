// Every change takes the same steps:
//
//     form ──▶ checking ──▶ review ──▶ working ──▶ done
//       ▲─────────┴───────────┘           └──────▶ failed
//
// A change is one request, so that its dry run covers all of it. Work that takes several requests offers the next
// change when the previous one is done.
import { send, withQuery } from "../lib/api.js";
import { draw } from "../lib/dom.js";
import { refresh } from "../lib/resources.js";
import { initialValues, readValues } from "./fields.js";

// The first one is shown. The others ended after their dialog was closed, and wait to show their result.
export const dialogs = [];

// `change` has a `title`, a `verb` for the button, and optionally an `intro` and `fields`. Its `request(values)` throws
// for invalid input, or returns:
//   method, path, body   the request
//   command              the equivalent glustercli command
//   danger               for a destructive change: the name that the user must type
//   dangerIfLost         the same, but only if the dry run lists a loss
//   done                 the result, or a function of the response that returns it
//   next                 the next change, as { label, open }
//   closed               called when the user closes the result
// An optional `precheck()` runs before the dry run, and throws to refuse the change.
export function open(change) {
  // A double click opens one dialog.
  if (dialogs[0]?.change.title === change.title) return;
  const fields = (change.fields ?? []).filter(Boolean);
  const dialog = { change, fields, values: initialValues(fields), stage: "form", typed: "", address: location.hash };
  dialogs.unshift(dialog);
  if (!fields.length) check(dialog);
  draw();
}

export function close(dialog) {
  if (dialogs.includes(dialog)) dialogs.splice(dialogs.indexOf(dialog), 1);
  if (dialog.stage === "done") dialog.request.closed?.();
}

// Leaving the page, as with the browser's Back button, cancels a change that has not been sent.
addEventListener("hashchange", () =>
  dialogs
    .filter(({ stage, address }) => address !== location.hash && ["form", "checking", "review"].includes(stage))
    .forEach(close),
);

export const requestOf = ({ change, fields, values }) => change.request(readValues(fields, values));

function enter(dialog, stage, state) {
  Object.assign(dialog, { stage, error: null, ...state });
  draw();
}

export async function check(dialog) {
  try {
    const request = requestOf(dialog),
      { method, path, body } = request;
    enter(dialog, "checking", { request, typed: "" });
    await dialog.change.precheck?.();
    // The plan of a volume's change is valid only for the current version of the volume.
    const volume = path.match(/^(?:volumes|quota)\/([^/?]+)/)?.[1];
    const tag = volume && (await send("GET", `volumes/${volume}`)).headers.get("ETag");
    const headers = tag ? { "If-Match": tag.replace("W/", "") } : {};
    const plan = await (await send(method, withQuery(path, { "dry-run": true }), { body, headers })).json();
    const loss = plan.changes.find(step => step.object.startsWith("data/"));
    const danger = request.danger || (plan.changes.some(step => step.lost) && request.dangerIfLost);
    enter(dialog, "review", { plan, headers, danger: danger || loss?.object.slice("data/".length) });
  } catch (error) {
    enter(dialog, dialog.fields.length ? "form" : "failed", { error });
  }
}

export const isConfirmed = dialog => !dialog.danger || dialog.typed.trim() === dialog.danger;

export async function apply(dialog) {
  if (dialog.stage !== "review" || !isConfirmed(dialog)) return;
  const { method, path, body } = dialog.request;
  enter(dialog, "working");
  try {
    const response = await send(method, path, { body, headers: dialog.headers });
    enter(dialog, "done", { answer: await response.json().catch(() => null), warnings: warnings(response.headers) });
  } catch (error) {
    if (error.status === 412) error.message = "another request changed the volume, so your change was not applied";
    if (!error.status) error.message += "; the change may have been applied, so check the current state first";
    enter(dialog, "failed", { error });
  }
  if (!dialogs.includes(dialog)) dialogs.push(dialog);
  refresh();
}

function warnings(headers) {
  const restart = headers.get("X-Gluster-Needs-Brick-Restart"),
    unreachable = headers.get("Gd2-Silent-Nodes");
  return [
    restart && `the change to ${restart} takes effect when the bricks are restarted`,
    unreachable && `these nodes are unreachable and will apply the change when they reconnect: ${unreachable}`,
  ].filter(Boolean);
}
