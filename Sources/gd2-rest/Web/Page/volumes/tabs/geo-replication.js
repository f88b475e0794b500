import { at } from "../../lib/api.js";
import { h } from "../../lib/dom.js";
import { capitalized, duration, isKnown } from "../../lib/format.js";
import { command } from "../../lib/input.js";
import { use } from "../../lib/resources.js";
import { action, badge, card, copyable, empty, loaded, when } from "../../widgets/basics.js";
import { open } from "../../widgets/change.js";
import { table } from "../../widgets/table.js";

const MOODS = { Started: "good", Active: "good", Faulty: "bad", Unknown: "warn", Paused: "warn" };
const VERBS = {
  Created: ["start", "delete"],
  Started: ["pause", "stop"],
  Paused: ["resume", "stop"],
  Stopped: ["start", "delete"],
};

export function geoTab({ name }) {
  return loaded(use("geo-replication", { every: 20 }), all => {
    const sessions = all.filter(session => session.master_volume === name);
    return [
      sessions.map(session => sessionCard(name, session)),
      card(
        sessions.length ? "Another site" : "Geo-replication",
        action("GeorepCreateByName", "Create session", () => create(name), { style: "primary" }),
        empty(
          "A geo-replication session continuously copies this volume to another site. " +
            "First, authorize this volume's SSH key at that site. To show the key, run:",
          copyable(command("geo-replication key", [name])),
        ),
      ),
    ];
  });
}

function sessionCard(name, session) {
  const user = session.remote_user === "root" ? "" : `${session.remote_user}@`,
    state = session.monitor_status;
  const remote = `${user}${session.remote_hosts[0].host}::${session.remote_volume}`;
  const buttons = VERBS[state].map(verb =>
    action(`Georep${capitalized(verb)}`, capitalized(verb), () => change(name, session, remote, verb), {
      about: remote,
      style: verb === "delete" && "risky",
    }),
  );
  return card(
    `To ${remote}`,
    [badge(MOODS[state] ?? "quiet", state), session.resync && badge(MOODS.Faulty, "Out of sync"), buttons],
    table(
      `Workers replicating to ${remote}`,
      session.workers,
      {
        Brick: worker => h("code", `${worker.master_peer_hostname}:${worker.master_brick_path}`),
        State: worker => badge(MOODS[worker.worker_status] ?? "quiet", worker.worker_status),
        Crawl: worker => worker.crawl_status !== "N/A" && worker.crawl_status,
        "Last synced": worker =>
          worker.last_synced !== "N/A" && !isNaN(Date.parse(worker.last_synced)) && when(worker.last_synced),
        Lag: worker => isKnown(worker.lag_seconds) && duration(worker.lag_seconds),
        Failures: worker => worker.failures !== "N/A" && worker.failures,
      },
      { ifEmpty: "No worker status is available." },
    ),
  );
}

function change(name, session, remote, verb) {
  const path = at`geo-replication/${name}/${session.remote_volume_id}`,
    isDeletion = verb === "delete";
  open({
    title: `${capitalized(verb)} the session to ${remote}`,
    verb: `${capitalized(verb)} session`,
    request: () => ({
      ...(isDeletion
        ? { method: "DELETE", path, danger: name }
        : { method: "POST", path: `${path}/${verb}`, body: {} }),
      command: command(`geo-replication ${verb}`, [name, remote]),
      done: `The session is ${verb === "stop" ? "stopped" : verb.replace(/e?$/, "ed")}.`,
    }),
  });
}

function create(name) {
  open({
    title: `Replicate ${name} to another site`,
    verb: "Create session",
    intro: "Geo-replication overwrites and deletes conflicting files in the secondary volume.",
    fields: [
      {
        name: "remote",
        label: "Secondary volume",
        placeholder: "far1::copy",
        hint: "Enter HOST::VOLUME. The secondary volume must be started and empty.",
      },
      {
        name: "force",
        label: "Allow a secondary volume that is not empty",
        type: "check",
        isAdvanced: true,
        hint: "This also skips the free space check and replaces any existing session.",
      },
    ],
    request: ({ remote, force }) => {
      const [, user, host, volume] = remote.match(/^(?:([^@\s]+)@)?(\S+)::([^\s:]+)$/) ?? [];
      if (!volume) throw new Error(`invalid secondary volume "${remote}": expected HOST::VOLUME`);
      return {
        method: "POST",
        path: "geo-replication",
        danger: force && volume,
        body: { mastervol: name, remoteuser: user, remotehosts: [{ host }], remotevol: volume, force },
        command: command("geo-replication create", [name, remote], { force }),
        done: "The session was created. Start it to begin copying.",
      };
    },
  });
}
