// Views are functions that describe elements with h(), and patch() makes the document match the description.
// Strings always become text nodes, so data from the cluster is never parsed as HTML.

const SVG = "http://www.w3.org/2000/svg";
const LIVE_PROPERTIES = new Set(["value", "checked"]);
const described = new WeakMap();

class Description {
  constructor(tag, properties, children) {
    Object.assign(this, { tag, properties, children });
  }
}

// `selector` is a tag with classes, such as "p.note". The properties are optional, and become attributes, except:
//   on…      event handlers; the page is drawn again after each
//   style    an object, because the content security policy forbids style attributes
//   key      keeps an element with its list item when the list changes
//   created  called with a new element, and `updated` after each patch
//   opaque   leaves the element's children to a library
export function h(selector, ...rest) {
  const [tag, ...classes] = selector.split(".");
  const properties = rest[0]?.constructor === Object ? { ...rest.shift() } : {};
  properties.class = [...classes, properties.class].filter(Boolean).join(" ") || null;
  return new Description(tag || "div", properties, rest.flat(Infinity));
}

let render,
  isScheduled = false;

export function whenDrawing(callback) {
  render = callback;
  return draw;
}

export function draw() {
  if (isScheduled) return;
  isScheduled = true;
  queueMicrotask(() => {
    isScheduled = false;
    render();
  });
}

export function patch(parent, children) {
  const hooks = [];
  patchChildren(parent, children.flat(Infinity), hooks);
  for (const hook of hooks) hook();
}

// Reuses the element with the same key or, among those without a key, in the same position.
function patchChildren(parent, children, hooks) {
  const old = [...parent.childNodes],
    keyOf = node => described.get(node)?.key;
  const keyed = new Map(old.map(node => [keyOf(node), node])),
    plain = old.filter(node => keyOf(node) === undefined);
  const nodes = children.map(child => {
    if (!(child instanceof Description)) return text(plain.shift(), child);
    const key = child.properties.key,
      node = key === undefined ? plain.shift() : keyed.get(key);
    keyed.delete(key);
    return element(parent, node, child, hooks);
  });
  // Remove first, so that the remaining elements need not move, which would lose the focus.
  const kept = new Set(nodes);
  for (const node of old) if (!kept.has(node)) node.remove();
  let next = parent.firstChild;
  for (const node of nodes) {
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
  }
}

// An absent child leaves an empty node, so that its siblings keep their places and their focus.
function text(node, child) {
  const data = child === null || child === undefined || child === false ? "" : String(child);
  if (node?.nodeType !== Node.TEXT_NODE) return document.createTextNode(data);
  if (node.data !== data) node.data = data;
  return node;
}

function element(parent, candidate, { tag, properties, children }, hooks) {
  let node = candidate;
  if (node?.localName !== tag) {
    const isSVG = tag === "svg" || parent.namespaceURI === SVG;
    node = isSVG ? document.createElementNS(SVG, tag) : document.createElement(tag);
    if (properties.created) hooks.push(() => properties.created(node));
  }
  if (!properties.opaque) patchChildren(node, children, hooks);
  const old = described.get(node) ?? {};
  for (const name of Object.keys({ ...old, ...properties })) assign(node, name, properties[name], old[name]);
  described.set(node, properties);
  if (properties.updated) hooks.push(() => properties.updated(node));
  return node;
}

function assign(node, name, value, old) {
  if (["key", "created", "updated", "opaque"].includes(name)) return;
  if (name.startsWith("on")) {
    node[name] =
      value &&
      (event => {
        value(event);
        draw();
      });
  } else if (name === "style") {
    for (const key of Object.keys({ ...old, ...value })) node.style.setProperty(key, value?.[key] ?? "");
  } else if (LIVE_PROPERTIES.has(name)) {
    if (node[name] !== value || old === undefined) node[name] = value ?? "";
  } else if (value === null || value === undefined || value === false) {
    node.removeAttribute(name);
  } else if (value !== old) {
    node.setAttribute(name, value === true ? "" : value);
  }
}
