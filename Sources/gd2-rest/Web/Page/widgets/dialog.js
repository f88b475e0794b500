// Shows the change that is in progress (see change.js).
import { h } from "../lib/dom.js";
import { sentence } from "../lib/format.js";
import { copyable, notice } from "./basics.js";
import { apply, check, close, dialogs, isConfirmed, isLoss, requestOf } from "./change.js";
import { fieldViews } from "./fields.js";
import { icon } from "./icons.js";

let opener;

export function dialogView() {
  const dialog = dialogs[0];
  if (!dialog) {
    if (opener) queueMicrotask(restoreFocus);
    return null;
  }
  opener = opener ?? document.activeElement;
  const { stage, change } = dialog;
  const isDangerous = dialog.danger && ["review", "working"].includes(stage);
  const onsubmit = event => {
    event.preventDefault();
    if (stage === "form") check(dialog);
    else apply(dialog);
  };
  return h(
    "dialog",
    {
      key: dialog,
      class: isDangerous && "dangerous",
      "aria-labelledby": "dialog-title",
      "data-stage": stage,
      created: element => element.showModal(),
      updated: element => moveFocus(element, dialog),
      onclose: () => close(dialog),
    },
    h(
      "form",
      { novalidate: true, onsubmit },
      h("header", isDangerous && icon("warn"), h("h2", { id: "dialog-title" }, change.title)),
      h(".dialog-body", { tabindex: -1 }, body(dialog)),
      h("footer", buttons(dialog)),
    ),
  );
}

function restoreFocus() {
  if (dialogs.length) return;
  (opener?.isConnected ? opener : document.querySelector("h1"))?.focus();
  opener = null;
}

// The button that confirms a change never gets the focus, so a repeated Enter cannot skip the review.
function moveFocus(element, dialog) {
  const state = dialog.error ?? dialog.stage;
  if (dialog.focusedFor === state) return;
  dialog.focusedFor = state;
  const first = dialog.error
    ? `#field-${dialog.error.field}`
    : "input:not([type=radio]), input:checked, select, textarea";
  const content = element.querySelector(".dialog-body");
  content.scrollTop = 0;
  (content.querySelector(first) ?? content).focus();
}

function body(dialog) {
  const { stage, change, error, request } = dialog;
  const problem = error && notice("bad", sentence(error.message));
  switch (stage) {
    case "form":
      return [
        problem,
        change.intro && h("p", change.intro),
        fieldViews(dialog.fields, dialog.values, { opensAdvanced: /--|force/.test(error?.message) }),
        commandView(draftCommand(dialog)),
      ];
    case "checking":
      return [h(".loading", { role: "status" }, "Running a dry run…"), commandView(request.command)];
    case "review":
      return [
        problem,
        !dialog.fields.length && change.intro && h("p", change.intro),
        planView(dialog.plan),
        commandView(request.command),
        dialog.danger && dialog.plan.changes.length > 0 && nameField(dialog),
      ];
    case "working":
      return [h(".loading", { role: "status" }, "Working… The change continues if you close this dialog.")];
    case "done":
      return result(dialog);
    default:
      return [problem, request && commandView(request.command)];
  }
}

function draftCommand(dialog) {
  try {
    return requestOf(dialog).command;
  } catch {
    return null;
  }
}

function commandView(command) {
  return h(
    ".command",
    { key: "command" },
    h("h3", "Equivalent command"),
    command ? copyable(command) : h("p.detail", "Complete the form to see the command."),
  );
}

function planView({ changes, notes }) {
  return h(
    ".plan",
    h("h3", "Dry run"),
    changes.length
      ? h(
          "ul",
          changes.map(step => h("li", { class: isLoss(step) && "bad-text" }, sentence(step.text))),
        )
      : h("p", "Nothing would change."),
    notes.map(note => notice("info", sentence(note))),
  );
}

function nameField(dialog) {
  return h(
    ".field",
    { key: "name" },
    h("label", { for: "confirm-name" }, "To confirm, type ", h("code", dialog.danger)),
    h("input", {
      id: "confirm-name",
      value: dialog.typed,
      autocomplete: "off",
      autocapitalize: "off",
      spellcheck: "false",
      oninput: event => (dialog.typed = event.target.value),
    }),
  );
}

function result({ request: { done }, answer, warnings }) {
  const [text, ...details] = [typeof done === "function" ? done(answer) : done].flat();
  return [
    notice("good", text),
    details,
    [...warnings, ...(answer?.notes ?? [])].map(note => notice("info", sentence(note))),
  ];
}

function buttons(dialog) {
  const { stage, change, fields, request } = dialog;
  const button = (label, onclick, style) => h("button", { key: label, type: "button", class: style, onclick }, label);
  // The second click of a double click on Preview must not confirm the change.
  const once = event => event.detail > 1 && event.preventDefault();
  const submit = (label, style, disabled) =>
    h("button", { key: `submit ${stage}`, class: style, disabled, onclick: once }, label);
  const back = fields.length > 0 && button("Back", () => Object.assign(dialog, { stage: "form", error: null }));
  const leave = label => button(label, () => close(dialog));
  switch (stage) {
    case "form":
      return [leave("Cancel"), submit("Preview", "primary")];
    case "checking":
      return [leave("Cancel")];
    case "review":
      if (!dialog.plan.changes.length) return [back, leave("Close")];
      return [
        back,
        leave("Cancel"),
        submit(change.verb, dialog.danger ? "destructive" : "primary", !isConfirmed(dialog)),
      ];
    case "failed":
      return [back || button("Try again", () => check(dialog)), leave("Close")];
    default:
      return [
        leave("Close"),
        stage === "done" &&
          request.next &&
          button(
            request.next.label,
            () => {
              close(dialog);
              request.next.open();
            },
            "primary",
          ),
      ];
  }
}
