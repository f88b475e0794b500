// Builds elements. Data from the cluster is always inserted as text, never as HTML.

export const byId = id => document.getElementById(id);

export function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

// `mood` is good, warn or bad. The text must convey the same meaning as its colour.
export const word = (mood, text) => element("span", { className: mood }, text);
export const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;

// Skips unchanged content, to preserve the focus, the selection and a screen reader's position.
export function fill(id, ...children) {
  const place = byId(id), next = place.cloneNode();
  next.append(...children);
  if (next.isEqualNode(place)) return;
  const focused = place.contains(document.activeElement) && document.activeElement.id;
  place.replaceChildren(...next.childNodes);
  if (focused) byId(focused)?.focus();
}

export function summarize(mood, text) {
  byId("summary").className = `banner ${mood}`;
  fill("summary", text);
}

// If there are no rows, shows the text `empty`, or hides the section if that is not set.
export function table(id, headers, rows, { empty, limit = 50 } = {}) {
  byId(id).closest("section").hidden = !rows.length && !empty;
  if (!rows.length) return fill(id, empty ?? "");
  const cell = (content, column) => {
    const made = element("td", {}, content ?? "");
    made.dataset.label = headers[column];
    return made;
  };
  const head = element("tr", {}, ...headers.map(header => element("th", { scope: "col" }, header)));
  const body = rows.slice(0, limit).map(row => element("tr", {}, ...row.map(cell)));
  fill(id, element("table", { ariaLabel: id }, element("thead", {}, head), element("tbody", {}, ...body)),
    rows.length > limit ? `and ${rows.length - limit} more` : "");
}

export function bytes(number) {
  const power = Math.min(5, Math.floor(Math.log2(number || 1) / 10));
  return `${(number / 1024 ** power).toFixed(1)} ${["B", "KiB", "MiB", "GiB", "TiB", "PiB"][power]}`;
}
