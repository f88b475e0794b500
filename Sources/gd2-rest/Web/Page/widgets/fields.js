// The fields of a dialog. Each has a `name` and a `label`, and may have:
//   type         text (the default), password, lines, check, select or radio
//   options      for select and radio: maps each value to its label
//   value        the initial value
//   suggestions  for text: values to offer
//   hint         help text, or a function of the values that returns it
//   when         a function of the values that returns false to hide the field
//   isOptional, isAdvanced, placeholder
import { h } from "../lib/dom.js";

export const timeZoneField = value => ({
  name: "zone",
  label: "Time zone",
  value,
  isOptional: true,
  suggestions: [Intl.DateTimeFormat().resolvedOptions().timeZone],
  hint: "Such as Europe/Berlin. The default is UTC.",
});

export function initialValues(fields) {
  const standard = field => (field.type === "check" ? false : (Object.keys(field.options ?? {})[0] ?? ""));
  return Object.fromEntries(fields.map(field => [field.name, field.value ?? standard(field)]));
}

const isShown = (field, values) => !field.when || field.when(values);

// Returns the trimmed values. A hidden field is empty, so that it cannot affect the change. Throws if one is missing.
export function readValues(fields, values) {
  return Object.fromEntries(
    fields.map(field => {
      const given = values[field.name];
      if (field.type === "check") return [field.name, isShown(field, values) && given];
      if (!isShown(field, values)) return [field.name, ""];
      const value = field.type === "password" ? given : given.trim();
      if (!value && !field.isOptional)
        throw Object.assign(new Error(`"${field.label}" is required`), { field: field.name });
      return [field.name, value];
    }),
  );
}

export function fieldViews(fields, values, { opensAdvanced }) {
  const shown = fields.filter(field => isShown(field, values)),
    advanced = shown.filter(field => field.isAdvanced);
  const isOpen = opensAdvanced || advanced.some(field => values[field.name]);
  return [
    shown.filter(field => !field.isAdvanced).map(field => fieldView(field, values)),
    advanced.length > 0 &&
      h(
        "details",
        { key: "advanced", ...(isOpen && { open: true }) },
        h("summary", "More options"),
        advanced.map(field => fieldView(field, values)),
      ),
  ];
}

function fieldView(field, values) {
  const { name, label, type } = field,
    id = `field-${name}`;
  const text = typeof field.hint === "function" ? field.hint(values) : field.hint;
  const hint = h(".detail", { id: `${id}-hint` }, text),
    common = { id, "aria-describedby": `${id}-hint` };
  if (type === "check") {
    const onchange = event => (values[name] = event.target.checked);
    return h(
      ".field.check",
      { key: name },
      h("input", { ...common, type: "checkbox", checked: values[name], onchange }),
      h("label", { for: id }, label),
      hint,
    );
  }
  if (type === "radio") {
    return h(
      "fieldset.field",
      { key: name },
      h("legend", label),
      Object.entries(field.options).map(([value, title]) =>
        h(
          "label.radio",
          h("input", { type: "radio", name, checked: values[name] === value, onchange: () => (values[name] = value) }),
          title,
        ),
      ),
      hint,
    );
  }
  return h(
    ".field",
    { key: name },
    h("label", { for: id }, label, field.isOptional && h("span.quiet-text", " (optional)")),
    control(field, { ...common, value: values[name], oninput: event => (values[name] = event.target.value) }),
    hint,
  );
}

function control({ type = "text", options, suggestions, placeholder }, common) {
  if (type === "select") {
    return h(
      "select",
      { ...common, onchange: common.oninput },
      Object.entries(options).map(([value, label]) => h("option", { value }, label)),
    );
  }
  const typed = { ...common, placeholder, autocapitalize: "off", spellcheck: "false" };
  if (type === "lines") return h("textarea", { ...typed, rows: 3 });
  const list = suggestions && `${common.id}-list`;
  return [
    h("input", { ...typed, type, list, autocomplete: type === "password" ? "new-password" : "off" }),
    list &&
      h(
        "datalist",
        { id: list },
        suggestions.map(value => h("option", { value })),
      ),
  ];
}
