// The bricks in the trash of all nodes, by volume. Requests use the volume's ID, because names can repeat.
import { at } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { bytes, count, exactDuration, list, moment, sum } from "../lib/format.js";
import { command, parseDuration } from "../lib/input.js";
import { use } from "../lib/resources.js";
import { go } from "../lib/router.js";
import { startVolume } from "../volumes/changes.js";
import { action, card, loaded, matches, notice, pageTitle, searchBox, twoLines, when } from "../widgets/basics.js";
import { open } from "../widgets/change.js";
import { table } from "../widgets/table.js";

let search = "";

export function view() {
  const trash = use("trash", { every: 30, events: /^(volume|trash|peer)\./ });
  const actions = trash.data && [
    action("TrashConfigure", "Set retention", () => setRetention(trash.data["keep-seconds"])),
    trash.data.bricks.length > 0 && action("TrashEmpty", "Empty trash", () => purge(), { style: "risky" }),
  ];
  return [pageTitle("Trash", { actions }), loaded(trash, contents)];
}

// The most recent deletion comes first.
function byVolume(bricks) {
  const volumes = new Map();
  for (const brick of [...bricks].sort((one, other) => other.since - one.since)) {
    const { "volume-id": id, volume: name, "volume-deleted": isDeleted, since } = brick;
    if (!volumes.has(id)) volumes.set(id, { id, name, isDeleted, since, bricks: [] });
    volumes.get(id).bricks.push(brick);
  }
  return [...volumes.values()];
}

function contents({ bricks, unreachable, "keep-seconds": seconds }) {
  const text = volume => [volume.name, volume.id, ...volume.bricks.map(each => each.brick)].join(" ");
  const nothing = unreachable.length ? "The reachable nodes have no bricks in the trash." : "The trash is empty.";
  return [
    unreachable.length > 0 && notice("warn", `The list may be incomplete: ${list(unreachable)} did not respond.`),
    notice(
      seconds ? "info" : "warn",
      seconds
        ? `Bricks that gd2 created stay here for ${exactDuration(seconds)}, or less if their device runs low on space.`
        : "The retention is 0, so removed bricks are deleted immediately.",
    ),
    card(
      "Deleted volumes and bricks",
      searchBox("Search trash", search, typed => (search = typed)),
      table(
        "Trash",
        byVolume(bricks).filter(volume => matches(search, text(volume))),
        {
          Volume: ({ name, id }) => twoLines(h("b", name), id),
          Reason: ({ isDeleted, since }) => twoLines(isDeleted ? "Volume deleted" : "Bricks removed", when(since)),
          Bricks: volume => brickList(volume.bricks),
          Expires: volume => expiry(volume.bricks),
          Actions: volume => [
            volume.isDeleted && action("VolumeAttach", "Restore", () => restore(volume), { about: volume.name }),
            action("TrashEmpty", "Delete", () => purge(volume), { style: "risky", about: volume.name }),
          ],
        },
        { key: volume => volume.id, ifEmpty: bricks.length ? "Nothing in the trash matches." : nothing },
      ),
    ),
  ];
}

function brickList(bricks) {
  return h(
    "details",
    h("summary", `${count(bricks.length, "brick")}, ${bytes(sum(bricks.map(brick => brick.size)))}`),
    bricks.map(({ brick }) => h(".detail", brick)),
  );
}

function expiry(bricks) {
  const times = bricks.map(brick => brick.expires);
  const [first, last] = [Math.min(...times), Math.max(...times)].map(moment);
  return twoLines(first, last !== first && `Last brick: ${last}`);
}

function restore({ id, name: oldName }) {
  open({
    title: `Restore volume ${oldName}`,
    verb: "Restore volume",
    intro: "The volume returns with its files and options, but without its schedules and geo-replication sessions.",
    fields: [{ name: "name", label: "Name", value: oldName, hint: "Change the name if another volume now uses it." }],
    request: ({ name }) => {
      const newName = name === oldName ? undefined : name;
      return {
        method: "POST",
        path: at`former-volumes/${id}/attach`,
        body: { "new-name": newName },
        command: command("trash restore", [id], { as: newName }),
        done: `Volume ${name} was restored.`,
        next: { label: "Start volume…", open: () => startVolume(name) },
        closed: () => go("volumes", name),
      };
    },
  });
}

// Without a volume, empties the whole trash.
function purge(volume) {
  open({
    title: volume ? `Delete the bricks of ${volume.name} from the trash` : "Empty the trash",
    verb: "Delete permanently",
    intro: volume && `The volume's ID is ${volume.id}. Its last brick entered the trash on ${moment(volume.since)}.`,
    request: () => ({
      method: "POST",
      path: "trash/empty",
      body: { volume: volume?.id },
      command: command("trash empty", volume ? [volume.id] : []),
      danger: volume?.name ?? "trash",
      done: "The bricks were deleted.",
    }),
  });
}

function setRetention(seconds) {
  open({
    title: "Set the retention of the trash",
    verb: "Set retention",
    intro: `The retention is ${exactDuration(seconds)}. A change also applies to bricks that are already in the trash.`,
    fields: [{ name: "time", label: "Keep bricks for", hint: "Such as 48h or 7d, or 0 to delete bricks immediately." }],
    request: ({ time }) => {
      const retention = parseDuration(time);
      return {
        method: "POST",
        path: "trash/config",
        body: { "keep-seconds": retention.seconds },
        command: command("trash retention", [retention.word]),
        dangerIfLost: "trash",
        done: `The retention is now ${exactDuration(retention.seconds)}.`,
      };
    },
  });
}
