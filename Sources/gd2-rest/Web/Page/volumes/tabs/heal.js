import { at } from "../../lib/api.js";
import { h } from "../../lib/dom.js";
import { count } from "../../lib/format.js";
import { brickArgument, command, parseBrick } from "../../lib/input.js";
import { use } from "../../lib/resources.js";
import { may } from "../../lib/session.js";
import { action, badge, card, empty, loaded, quiet, twoLines } from "../../widgets/basics.js";
import { open } from "../../widgets/change.js";
import { table } from "../../widgets/table.js";
import { heal } from "../changes.js";

export function healTab({ name, isStarted }) {
  if (!isStarted) return card("Heal", null, empty("Start the volume to see what needs healing."));
  const peers = (may("GetPeers") && use("peers", { every: 60 }).data) || [];
  return loaded(use(at`volumes/${name}/heal-info`), listed => {
    const bricks = listed.map(brick => ({ ...brick, place: placeOf(brick, peers) }));
    const entries = entriesOf(bricks),
      split = entries.filter(entry => entry.isSplit);
    const isCertain = bricks.every(brick => brick["total-entries"] >= 0);
    return [
      split.length > 0 &&
        card(
          "Split brain",
          null,
          table(
            "Split brain",
            split,
            {
              File: entry => twoLines(h("code", entry.file), entry.reason),
              Actions: entry =>
                action("SplitBrain", "Resolve", () => resolve(name, entry), { about: entry.file, style: "risky" }),
            },
            { key: entry => entry.id },
          ),
        ),
      card(
        "Heal backlog",
        action("SelfHeal", "Heal now", () => heal(name)),
        table("Heal backlog", bricks, {
          Brick: brick => h("code", brick.place),
          State: brick =>
            brick.status === "Connected"
              ? badge("good", "connected")
              : twoLines(badge("bad", "unavailable"), brick.status),
          "To heal": brick =>
            brick["total-entries"] < 0
              ? quiet("Unknown")
              : twoLines(count(brick["total-entries"], "entry", "entries"), brick.unfilled && "New brick, healing"),
        }),
      ),
      card(
        "Waiting to heal",
        null,
        table(
          "Waiting to heal",
          entries.filter(entry => !entry.isSplit),
          {
            File: entry => twoLines(h("code", entry.file), entry.reason),
            "Listed by": entry => entry.bricks.join(", "),
          },
          {
            ifEmpty: isCertain
              ? "No entries are waiting to heal."
              : "The available bricks report no entries to heal.",
          },
        ),
      ),
    ];
  });
}

function placeOf(brick, peers) {
  const { peerid, path } = parseBrick(brick.name);
  return brickArgument({ peerid: peers.find(peer => peer.id === brick["host-id"])?.name ?? peerid, path });
}

// Several bricks list the same entry.
function entriesOf(bricks) {
  const entries = new Map();
  for (const brick of bricks) {
    for (const { GfID: id, Filename: file, reason, "split-brain": isSplit } of brick["file-gfid"] ?? []) {
      const known = entries.get(id);
      entries.set(id, {
        id,
        file: file || known?.file || `gfid:${id}`,
        reason: reason ?? known?.reason,
        isSplit: isSplit || known?.isSplit,
        bricks: [...(known?.bricks ?? []), brick.place],
      });
    }
  }
  return [...entries.values()];
}

function resolve(name, { file, bricks, reason }) {
  const options = {
    "latest-mtime": "The replica that was modified last",
    "bigger-file": "The largest replica",
    "source-brick": "The replica on a brick that you choose",
  };
  open({
    title: "Resolve split brain",
    verb: "Overwrite the other replicas",
    intro: reason && `${file}: ${reason}`,
    fields: [
      {
        name: "file",
        label: "File",
        value: file,
        hint: "If this path is a directory that contains conflicting files, enter the path of one of those files.",
      },
      { name: "policy", label: "Keep", type: "radio", options },
      {
        name: "brick",
        label: "Brick",
        placeholder: "NODE:/PATH",
        suggestions: bricks,
        when: values => values.policy === "source-brick",
      },
    ],
    request: ({ file: filename, policy, brick }) => {
      const source = brick ? parseBrick(brick) : {};
      return {
        method: "POST",
        path: at`volumes/${name}/split-brain/${policy}`,
        danger: name,
        body: { filename, hostname: source.peerid, brickname: source.path },
        command: command("volume heal", [name, "split-brain", policy, brick, filename].filter(Boolean)),
        done: `Split brain resolved for ${filename}. A large file may still be healing in the background.`,
      };
    },
  });
}
