// The fields that all dialogs with new bricks share. The hints name the flags, because the API's errors do.

const FLAGS = {
  "create-brick-dir": "Create missing directories",
  "reuse-bricks": "Reuse directories of former bricks",
  "allow-root-dir": "Allow bricks on the root file system",
  "allow-mount-as-brick": "Allow a mount point as a brick",
};

export function flagFields(when, values = {}) {
  return Object.entries(FLAGS).map(([name, label]) => ({
    name,
    label,
    type: "check",
    hint: `--${name}`,
    isAdvanced: name !== "create-brick-dir",
    when,
    value: values[name],
  }));
}

export const flagsOf = values =>
  Object.fromEntries(
    Object.keys(FLAGS)
      .filter(name => values[name])
      .map(name => [name, true]),
  );

export const forceField = {
  name: "force",
  label: "Force",
  type: "check",
  isAdvanced: true,
  hint:
    "--force: skips directory checks, " +
    "and allows two bricks of the same replica or disperse set on one node or in one zone (failure domain)",
};

export const fenceField = {
  name: "fence",
  label: "Unreachable nodes to fence",
  isOptional: true,
  isAdvanced: true,
  hint: "--fence: makes the change without these nodes. First power them off or block all clients from reaching them",
};

export const discardField = {
  name: "discard",
  label: "Continue even if files may be lost",
  type: "check",
  isAdvanced: true,
  hint: "--discard-data",
};

export function bricksField(hint, when) {
  return {
    name: "bricks",
    label: "Bricks",
    type: "lines",
    placeholder: "h1:/disk1/gv0\nh2:/disk1/gv0\nh3:/disk1/gv0",
    hint,
    when,
  };
}
