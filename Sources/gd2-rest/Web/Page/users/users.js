import { at } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { capitalized, count, day, moment } from "../lib/format.js";
import { command, parseList } from "../lib/input.js";
import { use } from "../lib/resources.js";
import { action, badge, card, copyable, loaded, pageTitle, quiet, twoLines } from "../widgets/basics.js";
import { open } from "../widgets/change.js";
import { table } from "../widgets/table.js";

const ROLES = {
  viewer: "Can view everything except users and the change history.",
  operator: "Like a viewer, but can also start, stop and heal volumes, set volume options, and take snapshots.",
  admin: "Can do everything.",
  provisioner:
    "For the Kubernetes and Docker plugins. " +
    "Can manage only the volumes you specify, and can create bricks only on gd2-managed devices.",
};

export function view() {
  const users = use("users", { every: 30 });
  return [
    pageTitle("Users", {
      actions: users.data && action("UserSet", "Add user", () => addUser(users.data), { style: "primary" }),
    }),
    loaded(users, all => [
      card(
        "All users",
        null,
        table(
          "Users",
          all,
          {
            Name: user => h("b", user.name),
            Role: user => twoLines(capitalized(user.role), user.volumes?.join(", ") ?? "Whole cluster"),
            Tokens: user => count(user.tokens.length, "token"),
            Actions: user => [
              action("UserTokenCreate", "Create token", () => createToken(user.name), { about: user.name }),
              action("UserSet", "Edit", () => editUser(user), { about: user.name }),
              action("UserDelete", "Delete", () => deleteUser(user.name), { about: user.name, style: "risky" }),
            ],
          },
          {
            key: user => user.name,
            ifEmpty: "There are no users. Root and members of the gluster group have full access on each node.",
          },
        ),
      ),
      all.length > 0 && card("Tokens", null, tokenTable(all.flatMap(user => user.tokens))),
    ]),
  ];
}

function tokenTable(tokens) {
  return table(
    "Tokens",
    tokens,
    {
      Token: token => twoLines(h("code", token.id), token.note),
      User: token => token.user,
      Created: token => day(token.created),
      Expires: ({ expires }) =>
        !expires ? quiet("Never") : expires * 1000 < Date.now() ? badge("warn", "expired") : moment(expires),
      Actions: token => action("UserTokenRevoke", "Revoke", () => revoke(token), { about: token.id, style: "risky" }),
    },
    { key: token => token.id, ifEmpty: "No user has a token." },
  );
}

function roleFields(user) {
  const options = Object.fromEntries(Object.keys(ROLES).map(role => [role, capitalized(role)]));
  return [
    { name: "role", label: "Role", type: "select", options, value: user?.role, hint: values => ROLES[values.role] },
    {
      name: "volumes",
      label: "Limit to volumes",
      isOptional: true,
      value: user?.volumes?.join(", "),
      placeholder: "web-*, logs",
      hint: "Volume names, or prefixes followed by *. Leave empty to grant access to the whole cluster.",
    },
  ];
}

function setRole(verb, name, { role, volumes }) {
  const volume = parseList(volumes);
  return {
    method: "PUT",
    path: at`users/${name}`,
    body: { role, volumes: volume.length ? volume : undefined },
    command: command(`user ${verb}`, [name], { role, volume, "all-volumes": verb === "set" && !volume.length }),
    done: `User ${name} was saved.`,
  };
}

function addUser(users) {
  open({
    title: "Add a user",
    verb: "Add user",
    fields: [{ name: "name", label: "Name" }, ...roleFields()],
    request: values => {
      const name = values.name.toLowerCase();
      // The request would replace that user's role.
      if (users.some(user => user.name === name))
        throw new Error(`user ${name} already exists; use Edit to change the role`);
      return { ...setRole("create", name, values), next: { label: "Create token…", open: () => createToken(name) } };
    },
  });
}

function editUser(user) {
  open({
    title: `Edit user ${user.name}`,
    verb: "Save",
    fields: roleFields(user),
    request: values => setRole("set", user.name, values),
  });
}

function deleteUser(name) {
  open({
    title: `Delete user ${name}`,
    verb: "Delete user",
    request: () => ({
      method: "DELETE",
      path: at`users/${name}`,
      command: command("user delete", [name]),
      danger: name,
      done: `User ${name} was deleted.`,
    }),
  });
}

function createToken(name) {
  const options = { "1d": "1 day", "30d": "30 days", "90d": "90 days", "365d": "1 year", never: "Until it is revoked" };
  open({
    title: `Create a token for ${name}`,
    verb: "Create token",
    fields: [
      { name: "note", label: "Note", isOptional: true, placeholder: "laptop" },
      { name: "valid", label: "Valid for", type: "select", options, value: "90d" },
    ],
    request: ({ valid, note }) => ({
      method: "POST",
      path: at`users/${name}/tokens`,
      body: { "valid-seconds": parseInt(valid, 10) * 86400 || undefined, note: note || undefined },
      command: command("user token create", [name], { valid: valid !== "never" && valid, description: note }),
      done: made => ["The token is shown only once. Treat it like a password.", copyable(made.token, "token")],
    }),
  });
}

function revoke({ user, id }) {
  open({
    title: `Revoke token ${id} of ${user}`,
    verb: "Revoke token",
    request: () => ({
      method: "DELETE",
      path: at`users/${user}/tokens/${id}`,
      command: command("user token revoke", [user, id]),
      danger: user,
      done: "The token was revoked.",
    }),
  });
}
