// Small parts that all views share. A mood is good, warn, bad, info or quiet, and its text must convey the same.
import { draw, h } from "../lib/dom.js";
import { ago, bytes, capitalized, date, moment, sentence } from "../lib/format.js";
import { href } from "../lib/router.js";
import { may } from "../lib/session.js";
import { icon } from "./icons.js";

export const badge = (mood, text) => h("span.badge", { class: mood }, capitalized(text));
export const quiet = (...content) => h("span.quiet-text", ...content);
export const link = (text, ...route) => h("a", { href: href(...route) }, text);
export const when = time => h("time", { datetime: date(time).toISOString(), title: moment(time) }, ago(time));
export const twoLines = (first, second) => [first && h("div", first), second && h(".detail", second)];
export const empty = (text, ...rest) => h(".empty", h("p", text), ...rest);

export function notice(mood, ...content) {
  return h(".notice", { class: mood, role: mood === "bad" ? "alert" : "status" }, icon(mood), h("div", ...content));
}

export function pageTitle(title, { above, beside, actions } = {}) {
  return h(
    ".page-title",
    h("div", above && h(".breadcrumb", above), h(".title-line", h("h1", { tabindex: -1 }, title), beside)),
    h(".buttons", actions),
  );
}

export function card(title, tools, ...content) {
  return h("section.card", { "aria-label": title }, h("header", h("h2", title), h(".buttons", tools)), ...content);
}

export function tile(label, value, ...details) {
  return h("section.card.tile", { "aria-label": label }, h("h2", label), h(".figure", value), ...details);
}

// A button that starts a change. Users who may not call `operation` do not see it. `about` names a table row's object.
export function action(operation, label, onclick, { style, about } = {}) {
  const name = about && `${label} ${about}`;
  return (
    may(operation) &&
    h("button.action", { type: "button", key: label, class: style, "aria-label": name, onclick }, label)
  );
}

export function meter(fraction, label, mood = fraction >= 0.95 ? "bad" : fraction >= 0.8 ? "warn" : "info") {
  const percent = Math.round(100 * Math.min(fraction, 1));
  return h(
    ".meter",
    { class: mood, role: "meter", "aria-label": label, "aria-valuenow": percent },
    h("span", { style: { width: `${percent}%` } }),
  );
}

// As in df, space that is reserved for root is neither used nor free.
export const fullness = ({ used, capacity, free = capacity - used }) => used / Math.max(used + free, 1);

export function usage(size) {
  return h(
    ".usage",
    meter(fullness(size), "Used space"),
    h(".detail", `${bytes(size.used)} of ${bytes(size.capacity)}`),
  );
}

// Shows `view(data)` once the resource has loaded.
export function loaded(resource, view) {
  if (resource.data !== undefined) return view(resource.data);
  return resource.error ? notice("bad", sentence(resource.error.message)) : h(".loading", "Loading…");
}

export function facts(pairs) {
  return h(
    "dl.facts",
    pairs.filter(([, value]) => value).map(([name, value]) => h("div", h("dt", name), h("dd", value))),
  );
}

export function tabs(label, items) {
  return h(
    "nav.tabs",
    { "aria-label": label },
    items.map(({ title, route, isCurrent }) =>
      h("a", { key: title, href: href(...route), "aria-current": isCurrent && "page" }, title),
    ),
  );
}

// `options` maps each value to its label.
export function choice(label, options, value, choose) {
  return h(
    ".choice",
    { role: "group", "aria-label": label },
    Object.entries(options).map(([each, text]) =>
      h("button", { type: "button", "aria-pressed": String(each === value), onclick: () => choose(each) }, text),
    ),
  );
}

export function searchBox(label, value, search) {
  return h("input.search", {
    type: "search",
    placeholder: label,
    "aria-label": label,
    value,
    autocapitalize: "off",
    spellcheck: "false",
    oninput: event => search(event.target.value),
  });
}

export const matches = (search, text) =>
  search
    .toLowerCase()
    .split(/\s+/)
    .every(word => text.toLowerCase().includes(word));

let copied;

export function copyable(text, what = "command") {
  const copy = async ({ currentTarget }) => {
    // Selecting the text also helps where the clipboard is unavailable, as over plain HTTP.
    getSelection().selectAllChildren(currentTarget.previousSibling);
    const isCopied = await navigator.clipboard?.writeText(text).then(
      () => true,
      () => false,
    );
    if (!isCopied && !document.execCommand("copy")) return;
    copied = text;
    draw();
    setTimeout(() => {
      copied = null;
      draw();
    }, 2000);
  };
  const label = copied === text ? "Copied" : `Copy ${what}`;
  return h(
    ".copyable",
    h("code", text),
    h(
      "button",
      { type: "button", "aria-label": label, title: label, onclick: copy },
      icon(copied === text ? "done" : "copy"),
    ),
  );
}
