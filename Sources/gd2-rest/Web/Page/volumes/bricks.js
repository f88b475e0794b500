// Changes to a volume's bricks. `brick` is NODE:/PATH.
import { at, get } from "../lib/api.js";
import { bytes, count } from "../lib/format.js";
import { brickArgument, command, parseBrick, parseBricks, parseCount, parseList, parseSize } from "../lib/input.js";
import { may } from "../lib/session.js";
import { open } from "../widgets/change.js";
import { bricksField, discardField, fenceField, flagFields, flagsOf, forceField } from "./brick-fields.js";
import { rebalance } from "./changes.js";

export async function grow(name, suggestedSize) {
  // If this read fails, the dry run reports why.
  const volume = await get(at`volumes/${name}`).catch(() => ({ subvols: [] }));
  const sets = volume.subvols.length,
    setSize = volume.subvols[0]?.bricks.length ?? 1;
  const next = volume.state === "Started" &&
    may("RebalanceStart") && { label: "Rebalance…", open: () => rebalance(name) };
  const isBySize = values => values.source === "size",
    isFromBricks = values => !isBySize(values);
  open({
    title: `Grow volume ${name}`,
    verb: "Grow volume",
    fields: [
      volume.capacity && {
        name: "source",
        label: "Storage",
        type: "radio",
        options: { size: "By size", bricks: "From bricks" },
      },
      {
        name: "size",
        label: "Size to add",
        value: suggestedSize,
        placeholder: "50G",
        hint: `The current size is ${bytes(volume.capacity ?? 0)}.`,
        when: isBySize,
      },
      {
        name: "sets",
        label: "New number of sets (distribute count)",
        isOptional: true,
        when: isBySize,
        hint: `The volume has ${count(sets, "set")}. With more sets, bricks are added instead of enlarged.`,
      },
      bricksField(`One NODE:/PATH per line. The number of bricks must be a multiple of ${setSize}.`, isFromBricks),
      ...flagFields(isFromBricks),
      forceField,
      fenceField,
    ],
    request: values => {
      const { force } = values,
        fence = parseList(values.fence);
      const common = { method: "POST", path: at`volumes/${name}/expand`, danger: fence.length > 0 && name };
      const added = { done: "The bricks were added. Run a rebalance so that existing directories use them.", next };
      if (isBySize(values)) {
        const size = parseSize(values.size),
          distribute = values.sets ? parseCount(values.sets, "number of sets") : undefined;
        return {
          ...common,
          body: { size: size.bytes, distribute, force, fence },
          command: command("volume grow", [name, size.word], { distribute, force, fence }),
          ...(distribute > sets ? added : { done: `Volume ${name} has grown.` }),
        };
      }
      const bricks = parseBricks(values.bricks),
        flags = flagsOf(values);
      return {
        ...common,
        ...added,
        body: { bricks, flags, force, fence },
        command: command("volume add-brick", [name, ...bricks.map(brickArgument)], { ...flags, force, fence }),
      };
    },
  });
}

export function resetBrick(name, brick, createsDirectory = false) {
  open({
    title: `Rebuild brick ${brick}`,
    verb: "Rebuild brick",
    intro:
      "If you replaced the disk, mount the new one at the same path first. An empty brick heals from the others.",
    fields: [...flagFields(null, { "create-brick-dir": createsDirectory }), discardField],
    request: values => ({
      method: "POST",
      path: at`volumes/${name}/resetbrick`,
      body: { brick: parseBrick(brick), flags: flagsOf(values), "discard-data": values.discard },
      command: command("volume reset-brick", [name, brick, "commit"], {
        ...flagsOf(values),
        "discard-data": values.discard,
      }),
      done: `Brick ${brick} is online. Redundancy stays reduced until the brick has healed.`,
    }),
  });
}

export function replaceBrick(name, brick) {
  open({
    title: `Replace brick ${brick}`,
    verb: "Replace brick",
    intro: "The new brick is healed from the other bricks. Redundancy is reduced until the heal finishes.",
    fields: [
      { name: "brick", label: "New brick", placeholder: "NODE:/PATH", hint: "An empty directory." },
      ...flagFields(),
      forceField,
      fenceField,
      discardField,
    ],
    request: values => {
      const old = parseBrick(brick),
        fresh = parseBrick(values.brick),
        flags = flagsOf(values);
      const rest = { force: values.force, fence: parseList(values.fence), "discard-data": values.discard };
      return {
        method: "POST",
        path: at`volumes/${name}/replacebrick`,
        danger: name,
        body: {
          "src-peerid": old.peerid,
          "src-brickpath": old.path,
          "dst-peerid": fresh.peerid,
          "dst-brickpath": fresh.path,
          flags,
          ...rest,
        },
        command: command("volume replace-brick", [name, brick, brickArgument(fresh)], { ...flags, ...rest }),
        done: `Brick ${brickArgument(fresh)} is online and healing.`,
      };
    },
  });
}
