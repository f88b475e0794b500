import { h } from "../lib/dom.js";
import { number } from "../lib/format.js";
import { empty } from "./basics.js";

const ROWS = 50;
const limits = new Map();
addEventListener("hashchange", () => limits.clear());

// `columns` maps each heading to a function that returns a row's cell. The column "Actions" holds buttons, and is
// omitted if it has none. On a phone, each row becomes a list of labelled values.
export function table(label, rows, columns, { key, ifEmpty } = {}) {
  if (!rows.length) return empty(ifEmpty);
  const limit = limits.get(label) ?? ROWS,
    shown = rows.slice(0, limit);
  const cells = Object.entries(columns)
    .map(([heading, cell]) => [heading, shown.map(cell)])
    .filter(([heading, all]) => heading !== "Actions" || all.flat(Infinity).some(Boolean));
  const cell = (heading, content) =>
    heading === "Actions"
      ? h("td.actions", h(".buttons", content))
      : h("td", { "data-label": heading }, h("div", content));
  const more = h("button", { type: "button", onclick: () => limits.set(label, limit + 4 * ROWS) }, "Show more");
  return h(
    ".table",
    h(
      "table",
      { "aria-label": label },
      h(
        "thead",
        h(
          "tr",
          cells.map(([heading]) =>
            h("th", { scope: "col" }, h("span", { class: heading === "Actions" && "unseen" }, heading)),
          ),
        ),
      ),
      h(
        "tbody",
        shown.map((row, index) =>
          h(
            "tr",
            { key: key?.(row) },
            cells.map(([heading, all]) => cell(heading, all[index])),
          ),
        ),
      ),
    ),
    rows.length > limit && h("footer", `${number(limit)} of ${number(rows.length)}`, more),
  );
}

// Buttons for a list that the server pages. `cursors` holds the cursor of each page after the first.
export function pager(cursors, next, [back, forward] = ["Previous", "Next"]) {
  const button = (label, isEnabled, onclick) => h("button", { type: "button", disabled: !isEnabled, onclick }, label);
  return (
    Boolean(cursors.length || next) &&
    h(
      "footer",
      `Page ${cursors.length + 1}`,
      h(
        ".buttons",
        button(back, cursors.length, () => cursors.pop()),
        button(forward, next, () => cursors.includes(next) || cursors.push(next)),
      ),
    )
  );
}
