import { badge } from "../widgets/basics.js";

export const isUp = peer => Boolean(peer.online || peer.self);

// A node without a zone is in a zone of its own, which the API names after the node's ID.
export const zoneOf = peer => (peer.zone === peer.id ? "" : (peer.zone ?? ""));

export function stateBadge(peer) {
  if (!isUp(peer)) return badge("bad", "unreachable");
  if (peer.maintenance) return badge("warn", "maintenance");
  return peer.slow ? badge("warn", "slow") : badge("good", "up");
}

export function storeRole(peer) {
  if (peer.metadata._witness === "true") return "Witness";
  return { voter: "Voter", learner: "Learner", client: "None" }[peer.role] ?? "Unknown";
}
