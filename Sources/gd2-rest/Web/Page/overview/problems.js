// Doctor's findings, each with a button for its fix where the page has one.
import { h } from "../lib/dom.js";
import { capitalized, number, sentence } from "../lib/format.js";
import { refresh, use } from "../lib/resources.js";
import { card, copyable, link } from "../widgets/basics.js";
import { icon } from "../widgets/icons.js";
import { fixButton } from "./fixes.js";

const PROBLEMS_SHOWN = 8,
  CONSEQUENCES_SHOWN = 4;
let showsAll = false,
  hasErrors = false;

// The pages where other problems are fixed, by the start of their code.
const TABS = {
  SPLIT_BRAIN_LAYOUT: "",
  SPLIT_BRAIN: "heal",
  HEAL: "heal",
  SNAPSHOT: "snapshots",
  GEO: "geo-replication",
  EXPORT: "exports",
  OPTIONS: "options",
  BACKUP: "backups",
};

// The check is the page's most expensive read, so in a large cluster it repeats mainly when `version` changes.
export function useProblems(version) {
  const events = /health|^(peer|brick)\.|repair|split_brain/;
  const doctor = use("doctor?findings-only", { every: 45, atLatest: hasErrors ? 120 : 900, version, events });
  hasErrors = Boolean(doctor.error || doctor.data?.findings.some(finding => finding.severity === "error"));
  return doctor;
}

const id = finding => [finding.code, finding.kind, finding.name].filter(Boolean).join(" ");

export function rootCauses(findings) {
  const ids = new Set(findings.map(id));
  return findings.filter(finding => !ids.has(finding.cause));
}

// Counts the root causes that are errors, or have an error as a consequence.
export function errorCount(findings) {
  const causes = new Set(findings.filter(finding => finding.severity === "error").map(finding => finding.cause));
  return rootCauses(findings).filter(problem => problem.severity === "error" || causes.has(id(problem))).length;
}

// Shows the root causes that are `isRelevant`, or have such a consequence.
export function problemList(findings, isRelevant = () => true) {
  const effects = problem => findings.filter(finding => finding.cause === id(problem) && isRelevant(finding));
  const causes = new Set(findings.filter(isRelevant).map(finding => finding.cause));
  const problems = rootCauses(findings).filter(problem => isRelevant(problem) || causes.has(id(problem)));
  const hidden = showsAll ? 0 : problems.length - PROBLEMS_SHOWN;
  return (
    problems.length > 0 &&
    card(
      "Problems",
      h("button", { type: "button", onclick: refresh }, "Check again"),
      h(
        "ul.problems",
        problems.slice(0, showsAll ? Infinity : PROBLEMS_SHOWN).map(each => problemView(each, effects(each))),
      ),
      hidden > 0 &&
        h("footer", h("button", { type: "button", onclick: () => (showsAll = true) }, `Show ${number(hidden)} more`)),
    )
  );
}

function page({ code, kind, name, volume, node }) {
  if (kind === "job") return ["activity", "jobs"];
  if (kind === "node") return ["nodes", name];
  if (volume) return ["volumes", volume, Object.entries(TABS).find(([start]) => code.startsWith(start))?.[1]];
  if (code.startsWith("BACKUP")) return ["backups"];
  return node ? ["nodes", node] : null;
}

function subject(finding) {
  const text = `${capitalized(finding.kind)} ${finding.name ?? ""}`.trim();
  return page(finding) ? link(text, ...page(finding)) : text;
}

function problemView(finding, effects) {
  const mood = finding.severity === "error" ? "bad" : "warn",
    more = effects.length - CONSEQUENCES_SHOWN;
  return h(
    "li",
    { key: id(finding) + finding.command },
    h("span", { class: `${mood}-text`, role: "img", "aria-label": finding.severity }, icon(mood)),
    h(
      "div",
      h("p", h("b", subject(finding)), h("span.code", finding.code)),
      h("p", sentence(finding.why)),
      effects.length > 0 &&
        h(
          "ul.detail",
          effects.slice(0, CONSEQUENCES_SHOWN).map(effect => h("li", subject(effect), `: ${effect.why}`)),
          more > 0 && h("li", `and ${number(more)} more`),
        ),
      h("p.detail", sentence(finding.next).replace(/\.$/, ":")),
      copyable(finding.command),
    ),
    h(".buttons", fixButton(finding)),
  );
}
