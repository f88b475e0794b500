// The volume view: bricks, pending heals, options and actions.
import { get, session } from "./api.js";
import { change } from "./change.js";
import { byId, bytes, count, element, fill, summarize, table, word } from "./dom.js";

let name, catalogue = [];

export async function load(wanted) {
  const path = `volumes/${encodeURIComponent(wanted)}`;
  const status = await get(`${path}/status`);
  const isHealed = status.info.state === "Started" && status.info.type !== "Distribute";
  return { ...status, heals: isHealed ? await get(`${path}/info-summary/heal-info`).catch(() => []) : [] };
}

export function show({ info, bricks, size, heals }) {
  if (name !== info.name) for (const form of document.forms) form.reset();
  name = info.name;
  const isStarted = info.state === "Started", online = bricks.filter(brick => brick.online).length;
  if (!isStarted) summarize("", `${info.state}, ${info.type}`);
  else summarize(online === bricks.length ? "good" : "bad",
    `Started, ${info.type}: ${online} of ${count(bricks.length, "brick")} online, ${bytes(size.free)} free`);
  byId("start").hidden = isStarted || !session.actions.has("VolumeStart");
  byId("stop").hidden = !isStarted || !session.actions.has("VolumeStop");
  byId("grow").hidden = !session.actions.has("VolumeExpand");
  byId("set").hidden = !session.actions.has("VolumeOptions");

  const pending = new Map(heals.map(heal => [heal.name, heal["total-entries"] < 0 ? "unknown" : heal["total-entries"]]));
  table("bricks", ["Brick", "State", "Free", "To heal", "Note"], bricks.map(brick => {
    const place = `${brick.info.host}:${brick.info.path}`;
    const state = brick.stale ? word("warn", "unknown") : brick.online ? word("good", "online") : word(isStarted ? "bad" : "", "offline");
    const free = brick.size?.capacity ? `${bytes(brick.size.free)} of ${bytes(brick.size.capacity)}` : "";
    return [`${brick.info["node-name"] ?? brick.info.host}:${brick.info.path}`, state, free, pending.get(place), brick.message];
  }), { limit: Infinity });
  table("options", ["Option", "Value", "Default"], Object.entries(info.options).map(([option, value]) => [
    option, value, session.actions.has("VolumeReset") ? resetButton(option) : "",
  ]), { empty: "All options have their default values.", limit: Infinity });
}

function resetButton(option) {
  const onclick = () => change(`Reset ${option} of volume ${name}?`, name, "DELETE", "options", { options: [option] });
  return element("button", { id: `reset-${option}`, ariaLabel: `Reset ${option}`, onclick }, "Reset");
}

byId("start").onclick = () => change(`Start volume ${name}?`, name, "POST", "start");
byId("stop").onclick = () => change(`Stop volume ${name}? This disconnects its clients.`, name, "POST", "stop");

byId("grow").onsubmit = event => {
  event.preventDefault();
  const fields = event.target.elements;
  const places = fields.bricks.value.trim().split(/\s*\n\s*|\s+(?=\S+:\/)/).map(text => text.match(/^\[?(.+?)\]?:(\/.*)$/));
  fields.bricks.setCustomValidity(places.includes(null) ? "Enter each brick as HOST:/PATH." : "");
  if (!fields.bricks.reportValidity()) return;
  const bricks = places.map(([, peerid, path]) => ({ peerid, path }));
  change(`Add ${count(bricks.length, "brick")} to volume ${name}?`, name, "POST", "expand", { bricks, force: fields.force.checked });
};
byId("grow").oninput = event => event.target.setCustomValidity("");

byId("set").onsubmit = event => {
  event.preventDefault();
  const fields = event.target.elements, option = fields.option.value.trim();
  change(`Set ${option} of volume ${name}?`, name, "POST", "options", { options: { [option]: fields.value.value.trim() } });
};
byId("set").elements.option.onfocus = async () => {
  if (!catalogue.length) catalogue = await get("options");
  fill("catalogue", ...catalogue.map(option => element("option", { value: option.name })));
};
byId("set").elements.option.oninput = event => {
  const option = catalogue.find(known => known.name === event.target.value.trim());
  fill("hint", option?.accepts ? `Accepts ${option.accepts}. ${option.description ?? ""}` : "");
};
