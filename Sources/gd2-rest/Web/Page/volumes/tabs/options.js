import { at, get } from "../../lib/api.js";
import { h } from "../../lib/dom.js";
import { command } from "../../lib/input.js";
import { use } from "../../lib/resources.js";
import { may } from "../../lib/session.js";
import { action, badge, card, choice, loaded, matches, quiet, searchBox, twoLines } from "../../widgets/basics.js";
import { open } from "../../widgets/change.js";
import { table } from "../../widgets/table.js";

const query = { search: "", show: "changed" };
const value = text => (text === "" ? quiet("None") : h("code", text));

export function optionsTab({ name, options: current }) {
  const resource = use(at`volumes/${name}/options`, { every: 600, events: null, version: JSON.stringify(current) });
  const catalogue = (may("OptionCatalogue") && use("options", { every: 3600, events: null }).data) || [];
  const descriptions = new Map(catalogue.map(option => [option.name, option]));
  const described = option => ({ ...descriptions.get(option.name), ...option });
  // A search covers all options, because most of them are unchanged.
  const search = text => Object.assign(query, { search: text, show: text ? "all" : query.show });
  const isWanted = option =>
    (query.show === "all" || option.modified) && matches(query.search, `${option.name} ${option.description ?? ""}`);
  const tools = [
    searchBox("Search options", query.search, search),
    choice("Show", { changed: "Changed", all: "All" }, query.show, chosen => (query.show = chosen)),
    action("VolumeOptions", "Set option", () => setOption(name), { style: "primary" }),
  ];
  return card(
    "Options",
    tools,
    loaded(resource, all =>
      table(
        "Options",
        all.map(described).filter(isWanted),
        {
          Option: option =>
            twoLines(
              [h("b", option.name), " ", option["needs-brick-restart"] && badge("quiet", "needs restart")],
              option.description,
            ),
          Value: option => [
            value(option.value),
            " ",
            option.modified && query.show === "all" && badge("info", "changed"),
          ],
          Default: option => value(option["default-value"]),
          Actions: ({ name: about, value: text, modified }) => [
            action("VolumeOptions", "Edit", () => setOption(name, about, text), { about }),
            modified && action("VolumeReset", "Reset", () => resetOption(name, about), { about }),
          ],
        },
        {
          key: option => option.name,
          ifEmpty: query.search ? "No option matches." : "All options have their default values.",
        },
      ),
    ),
  );
}

export async function setOption(name, key = "", initial = "") {
  const catalogue = await get("options").catch(() => []);
  const find = values => catalogue.find(option => option.name === values.key.trim());
  open({
    title: `Set an option of ${name}`,
    verb: "Set option",
    fields: [
      {
        name: "key",
        label: "Option",
        value: key,
        suggestions: catalogue.map(option => option.name),
        hint: values => find(values)?.description,
      },
      {
        name: "value",
        label: "Value",
        value: initial,
        hint: values => find(values)?.accepts && `Accepts ${find(values).accepts}.`,
      },
    ],
    request: values => ({
      method: "POST",
      path: at`volumes/${name}/options`,
      body: { options: { [values.key]: values.value } },
      command: command("volume set", [name, values.key, values.value]),
      done: `${values.key} is set.`,
    }),
  });
}

function resetOption(name, key) {
  open({
    title: `Reset ${key}`,
    verb: "Reset option",
    fields: [
      {
        name: "force",
        label: "Allow resetting a protected option, such as features.shard",
        type: "check",
        hint: "--force",
      },
    ],
    request: ({ force }) => ({
      method: "DELETE",
      path: at`volumes/${name}/options`,
      body: { options: [key], force },
      danger: force && name,
      command: command("volume reset", [name, key], { force }),
      done: `${key} was reset to its default.`,
    }),
  });
}
