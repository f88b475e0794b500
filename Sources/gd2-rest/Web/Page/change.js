// Every change has the same steps: run a dry run, show its plan, confirm, and show the result.
import { send } from "./api.js";
import { byId, element, fill, word } from "./dom.js";

// Counts dialogs, so that a late response doesn't show up in the next one.
let dialogs = 0;

export async function change(question, volume, method, verb, body) {
  const path = `volumes/${volume}/${verb}`, number = ++dialogs;
  const report = (outcome, onConfirm = null) => {
    if (number !== dialogs) return;
    fill("outcome", outcome);
    fill("close", onConfirm ? "Cancel" : "Close");
    byId("close").focus();
    Object.assign(byId("confirm"), { hidden: !onConfirm, onclick: onConfirm });
  };
  fill("question", question);
  fill("plan");
  report("Checking…");
  byId("change").showModal();
  try {
    // The plan is valid only for the current version of the volume.
    const headers = { "If-Match": (await send("GET", `volumes/${volume}`)).headers.get("ETag").replace("W/", "") };
    const plan = await (await send(method, `${path}?dry-run=true`, { body, headers })).json();
    if (number !== dialogs) return;
    fill("plan", ...[...plan.changes.map(step => step.text), ...plan.notes].map(text => element("li", {}, text)));
    if (!plan.changes.length) return report("Nothing would change.");
    await new Promise(confirmed => report("Nothing has been changed yet.", confirmed));
    report("Working… The change continues if you close this dialog.");
    report(word("good", outcome(await send(method, path, { body, headers }))));
    // "Force" must not carry over to the next change.
    if (number === dialogs) for (const form of document.forms) form.reset();
  } catch (error) {
    const isOutdated = error.status === 412;
    report(word("bad", isOutdated ? "The volume was changed by another request. Review it and try again." : error.message));
  }
}

function outcome({ headers }) {
  const restart = headers.get("X-Gluster-Needs-Brick-Restart"), silent = headers.get("Gd2-Silent-Nodes");
  return ["Done.", restart && `${restart} takes effect when the bricks are restarted.`,
    silent && `The change will be applied later on unreachable nodes: ${silent}.`].filter(Boolean).join(" ");
}
