// The sentence for each event. `make lint` fails if an event is missing here.
//
// {KEY} stands for a field of the event's data, or for one that events.js derives. A part in [brackets] is omitted if
// one of its fields is missing. A function of the fields chooses between sentences.

const SESSION = "volume {volume.name} to {remote.host}::{remote.name}";
const WORKER = "geo-replication worker[ for brick {brick_path}][ of volume {volume.name}][ on {node}]";
const EXPORT = "Export {export.name}[ of volume {volume.name}]";

// An active snapshot runs as a hidden volume, which is named after the snapshot's ID.
const brick = verb => fields =>
  /^[0-9a-f]{32}$/.test(fields["volume.name"])
    ? `A snapshot's brick[ on {node}] ${verb}`
    : `Brick [{node}:]{brick.path} of {volume.name} ${verb}`;

// Without a volume, the subject is either the store or a volume that no longer exists.
function backup({ operation, doubtful }) {
  const outcome = doubtful ? "finished, but files may be missing" : "succeeded";
  return {
    backup: `A backup[ of volume {volume.name}] to {target} ${outcome}`,
    drill: "A test restore (drill)[ of volume {volume.name}] from {target} passed",
    restore: `A restore from {target}[ into volume {volume.name}] ${outcome}`,
    prune: "Backup target {target} was pruned[: {result}]",
  }[operation];
}

export const EVENT_TEXTS = {
  "volume.created": "Volume {volume.name} was created",
  "volume.started": "Volume {volume.name} was started",
  "volume.stopped": "Volume {volume.name} was stopped",
  "volume.deleted": "Volume {volume.name} was deleted",
  "volume.renamed": "Volume {volume.old-name} was renamed to {volume.name}",
  "volume.expanded": "Volume {volume.name} was expanded",
  "volume.shrunk": "Bricks were removed from volume {volume.name}",
  "volume.brick.replaced": "A brick of volume {volume.name} was replaced",
  "volume.options.set": "In {place}, {settings}",
  "volume.options.reset": "Options of {place} were reset[: {options}]",
  "volume.rebalance.started": "A rebalance of volume {volume.name} started",
  "volume.rebalance.stopped": "The rebalance of volume {volume.name} was stopped",
  "volume.shrink.started": "The removal of bricks from volume {volume.name} started",
  "volume.shrink.stopped": "The removal of bricks from volume {volume.name} was stopped",
  "volume.health.changed": "Volume {volume.name} is now {condition}",
  "brick.connected": brick("came online"),
  "brick.disconnected": brick("went offline"),
  "peer.added": "Node {node} joined the cluster",
  "peer.removed": "Node {node} was removed",
  "peer.connected": "Node {node} is reachable again",
  "peer.disconnected": "Node {node} became unreachable",
  "disk.failed": "The disk at [{node}:]{path}[ ({disk})] failed",
  "networks.changed": "The cluster's networks were changed",
  "health.problem": "{place}: {message}",
  "health.resolved": "A problem with {place} was resolved ({code})",
  "job.failed": 'The job "{job}" failed[: {error}]',
  "job.cancelled": 'The job "{job}" was cancelled[: {error}]',
  "snapshot.created": "A snapshot of {object} was created",
  "snapshot.deleted": "A snapshot of {object} was deleted",
  "snapshot.restored": "A snapshot of {object} was restored",
  "snapshot.activated": "Snapshot {snapshot.name} was activated",
  "snapshot.deactivated": "Snapshot {snapshot.name} was deactivated",
  "backup.succeeded": backup,
  "georep.created": `Geo-replication of ${SESSION} was set up`,
  "georep.started": `Geo-replication of ${SESSION} was started`,
  "georep.paused": `Geo-replication of ${SESSION} was paused`,
  "georep.resumed": `Geo-replication of ${SESSION} was resumed`,
  "georep.stopped": `Geo-replication of ${SESSION} was stopped`,
  "georep.deleted": `The geo-replication session from ${SESSION} was deleted`,
  "georep.config.set": `An option was set for geo-replication of ${SESSION}`,
  "georep.config.reset": `An option was reset for geo-replication of ${SESSION}`,
  "gateway.created": "Gateway {gateway.name} was created at {address}",
  "gateway.changed": "Gateway {gateway.name} was changed",
  "gateway.deleted": "Gateway {gateway.name} was deleted",
  "gateway.active": "Gateway {gateway.name} became active[ on node {node}]",
  "export.created": "Volume {volume.name} was exported as {export.name}",
  "export.changed": `${EXPORT} was changed`,
  "export.widened": `${EXPORT} now allows more access`,
  "export.deleted": `${EXPORT} was deleted`,
  "smb-user.created": "SMB user {user.name} was created",
  "smb-user.changed": "SMB user {user.name} was changed",
  "smb-user.deleted": "SMB user {user.name} was deleted",
  "user.access.widened":
    "User {user.name} is now {role} of {scope}, and was previously {previous-role} of {previous-scope}",
  "credential.replaced": "Credential {name} was replaced",
  "credential.revoked": "Credential {name} was revoked",
  "credential.exposed": "Node {name} was reported stolen, so the credentials that it held must be replaced",
  "repair.started": "Automatic repair of volume {volume.name} started replacing brick {old-brick} with {new-brick}",
  "repair.finished": "Automatic repair of volume {volume.name} replaced brick {old-brick} with {new-brick}",
  "repair.stopped": "Automatic repair stopped: {reason}",
  "trash.purged": "Brick [{node}:]{brick.path} of {volume.name} was deleted from the trash",
  "dependent.lost": "A change[ to volume {volume.name}] caused the loss of {kind}[ {dependent.name}]",

  // The fields of GlusterFS's own events vary between its calls of gf_event, so all are optional.
  afr_split_brain: "A file[ in {subvol}] is in split brain[: {file}][ (GFID {gfid})]",
  bitrot_bad_file: "Bitrot detection found a corrupted file[ in brick {brick}][ on {node}][: {path}]",
  quota_crossed_soft_limit: "A directory[ of volume {volume.name}] exceeded its soft quota limit[: {path}][ ({Usage})]",
  client_auth_reject: "A client[ at {client_identifier}] was denied access[ to brick {brick_path}][ on {node}]",
  posix_same_gfid: "Two directories[ in brick {brick}] have the same GFID[: {path} and {newpath}]",
  posix_health_check_failed: "A brick[ on {node}] failed its disk check[ at {path}][: {error}]",
  posix_brick_verification_failed: "A brick could not start because its volume ID is unreadable[: {brick}]",
  posix_brick_not_in_volume: "A brick could not start because its directory has no volume ID[: {brick}]",
  posix_already_part_of_volume: "A brick could not start because its directory belongs to another volume[: {brick}]",
  posix_acl_not_supported: "A brick's file system does not support POSIX ACLs[: {brick}]",
  dht_disk_usage: "A subvolume[ of {volume.name}] is running out of space[: {subvol}][ ({usage} used)]",
  dht_inodes_usage: "A subvolume[ of {volume.name}] is running out of inodes[: {subvol}][ ({usage} used)]",
  volume_rebalance_complete: "The rebalance[ of volume {volume.name}] completed[ on node {node}]",
  volume_rebalance_failed: "The rebalance[ of volume {volume.name}] failed[ on node {node}]",
  georep_faulty: `The ${WORKER} failed`,
  georep_active: `The ${WORKER} became active`,
  georep_passive: `The ${WORKER} became passive`,
  georep_checkpoint_completed: `The ${WORKER} reached its checkpoint`,
};
