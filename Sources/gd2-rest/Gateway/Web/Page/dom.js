// Builds elements. What comes from the cluster only ever becomes text, never HTML.

export const byId = id => document.getElementById(id);

export function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

// mood: good, warn or bad. The word says the same as its colour.
export const word = (mood, text) => element("span", { className: mood }, text);
export const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;

// Leaves alone what has not changed, so that focus, selection and screen readers stay where they are.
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

// Without rows it shows the text `empty`, or else hides its section.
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
