// Every change takes the same steps:
//
//     form ──▶ checking ──▶ review ◀─▶ checking ──▶ working ──▶ done
//       ▲─────────┴───────────┘           └────────────┴──────▶ failed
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
//   dangerIfLost         the name to type if the dry run lists a loss; the default is the volume in `path`
//   done                 the result, or a function of the response that returns it
//   next                 the next change, as { label, open }
//   closed               called when the user closes the result
// An optional `precheck(values)` runs before each dry run, and throws to refuse the change. It can return the ID of
// the object that the request names. If that ID changes, the user must review the change again.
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

export const isLoss = step => step.lost || step.object.startsWith("data/");

// Returns the `plan`, the result of the precheck (`subject`), and the name that the user must type (`danger`).
async function dryRun({ change, fields, values, request }, headers) {
  const { method, path, body } = request;
  const subject = await change.precheck?.(readValues(fields, values));
  const plan = await (await send(method, withQuery(path, { "dry-run": true }), { body, headers })).json();
  const overwritten = plan.changes.find(step => step.object.startsWith("data/"))?.object.slice("data/".length);
  const name = overwritten ?? request.dangerIfLost ?? volumeOf(path) ?? "confirm";
  return { plan, subject, danger: request.danger || (plan.changes.some(isLoss) && name) };
}

const volumeOf = path => path.match(/^(?:volumes|quota)\/([^/?]+)/)?.[1];

export async function check(dialog) {
  try {
    const request = requestOf(dialog);
    enter(dialog, "checking", { request, typed: "" });
    // The plan of a volume's change is valid only for the current version of the volume.
    const volume = volumeOf(request.path);
    const tag = volume && (await send("GET", `volumes/${volume}`)).headers.get("ETag");
    const headers = tag ? { "If-Match": tag.replace("W/", "") } : {};
    enter(dialog, "review", { headers, ...(await dryRun(dialog, headers)) });
  } catch (error) {
    enter(dialog, dialog.fields.length ? "form" : "failed", { error });
  }
}

// A review can stay open for hours, and no ETag covers the trash or the backups. Losses are compared by object,
// because their texts can contain times.
async function isStillValid(dialog) {
  const count = (plan, object) => plan.changes.filter(step => isLoss(step) && step.object === object).length;
  enter(dialog, "checking", { typed: "" });
  try {
    const now = await dryRun(dialog);
    const losesMore = now.plan.changes.some(({ object }) => count(now.plan, object) > count(dialog.plan, object));
    if (!losesMore && now.subject === dialog.subject) return true;
    const error = new Error("the cluster has changed since the dry run, so nothing was applied; review the new plan");
    enter(dialog, "review", { ...now, error });
  } catch (error) {
    enter(dialog, "failed", { error });
  }
  refresh();
  return false;
}

export const isConfirmed = dialog => !dialog.danger || dialog.typed.trim() === dialog.danger;

export async function apply(dialog) {
  if (dialog.stage !== "review" || !isConfirmed(dialog)) return;
  // The user can cancel during the second dry run.
  if (!(await isStillValid(dialog)) || !dialogs.includes(dialog)) return;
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
