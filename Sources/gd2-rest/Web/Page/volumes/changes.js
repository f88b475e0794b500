// Changes to a volume as a whole.
import { at, get } from "../lib/api.js";
import { command } from "../lib/input.js";
import { go } from "../lib/router.js";
import { may } from "../lib/session.js";
import { open } from "../widgets/change.js";

export function startVolume(name, isForced = false) {
  open({
    title: isForced ? `Start the offline bricks of ${name}` : `Start volume ${name}`,
    verb: "Start",
    request: () => ({
      method: "POST",
      path: at`volumes/${name}/start`,
      body: { "force-start-bricks": isForced },
      command: command("volume start", [name], { force: isForced }),
      done: `Volume ${name} is started.`,
    }),
  });
}

// `next` is the change that needs the volume to be stopped, and `why` explains that. `before` is its kind.
export function stopVolume(name, { next, why = "", before } = {}) {
  open({
    title: `Stop volume ${name}`,
    verb: "Stop volume",
    precheck: before && (() => requireUnblocked(name, before)),
    intro: `${why} Clients lose access until the volume is started again.`,
    request: () => ({
      method: "POST",
      path: at`volumes/${name}/stop`,
      command: command("volume stop", [name]),
      danger: name,
      done: `Volume ${name} is stopped.`,
      next,
    }),
  });
}

// Avoids stopping a volume for a change that would then be refused.
async function requireUnblocked(name, change) {
  if (!may("VolumeDependents")) return;
  const blocker = (await get(at`volumes/${name}/dependents`)).find(({ effects }) => effects[change] === "blocks");
  if (blocker) throw new Error(`cannot ${change} volume ${name}: delete ${blocker.kind} ${blocker.name} first`);
}

export function deleteVolume(name, isStarted) {
  if (isStarted) {
    const next = { label: "Delete volume…", open: () => deleteVolume(name, false) };
    return stopVolume(name, { next, before: "delete", why: "A volume must be stopped before it is deleted." });
  }
  return open({
    title: `Delete volume ${name}`,
    verb: "Delete volume",
    request: () => ({
      method: "DELETE",
      path: at`volumes/${name}`,
      command: command("volume delete", [name]),
      danger: name,
      done: `Volume ${name} was deleted.`,
      closed: () => go("volumes"),
    }),
  });
}

export function rebalance(name) {
  const options = {
    start: "Migrate files to spread them evenly across the bricks",
    "fix-layout": "Fix layout only: use all bricks for new files, but do not move existing files",
    force: "Migrate files, even to bricks with less free space",
  };
  const args = { start: ["start"], "fix-layout": ["fix-layout", "start"], force: ["start", "force"] };
  open({
    title: `Rebalance volume ${name}`,
    verb: "Start rebalance",
    fields: [{ name: "mode", label: "Mode", type: "radio", options }],
    request: ({ mode }) => ({
      method: "POST",
      path: at`volumes/${name}/rebalance/start`,
      body: { option: mode === "start" ? "" : mode },
      command: command("volume rebalance", [name, ...args[mode]]),
      done: "The rebalance has started. The volume's summary shows its progress.",
    }),
  });
}

export function stopRebalance(name) {
  open({
    title: `Stop the rebalance of ${name}`,
    verb: "Stop rebalance",
    request: () => ({
      method: "POST",
      path: at`volumes/${name}/rebalance/stop`,
      command: command("volume rebalance", [name, "stop"]),
      done: "The rebalance is stopped.",
    }),
  });
}

export function heal(name) {
  open({
    title: `Heal volume ${name} now`,
    verb: "Start healing",
    request: () => ({
      method: "POST",
      path: at`volumes/${name}/heal`,
      command: command("volume heal", [name]),
      done: "Healing has started.",
    }),
  });
}

export function restartBricks(name) {
  open({
    title: `Restart the bricks of ${name}`,
    verb: "Restart bricks",
    request: () => ({
      method: "POST",
      path: at`volumes/${name}/restart-bricks`,
      command: command("volume restart-bricks", [name]),
      danger: name,
      done: "The restart has been requested.",
    }),
  });
}
