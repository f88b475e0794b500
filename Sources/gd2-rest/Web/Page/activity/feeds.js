// The lists of jobs and events that several views show.
import { at, withQuery } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { sentence } from "../lib/format.js";
import { command } from "../lib/input.js";
import { use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { action, badge, card, empty, link, meter, twoLines, when } from "../widgets/basics.js";
import { open } from "../widgets/change.js";
import { icon } from "../widgets/icons.js";
import { table } from "../widgets/table.js";
import { eventMood, eventText } from "./events.js";
import { jobText, userText } from "./sentences.js";

const MOODS = { running: "info", undoing: "warn", done: "good", failed: "bad", cancelled: "quiet" };
let hasRunningJobs = false;

// Jobs report progress without events, so they are read more often while one runs.
export function useJobs(query) {
  const jobs = use(withQuery("jobs", query), hasRunningJobs ? { every: 2, atLatest: 10 } : { every: 20 });
  hasRunningJobs = Boolean(jobs.data?.some(job => !job.ended));
  return jobs;
}

export function runningJobs(object) {
  const jobs = useJobs({ active: true, object }).data ?? [];
  return jobs.length > 0 && card("Running jobs", link("All jobs", "activity", "jobs"), jobTable(jobs));
}

function progress({ ended, state, error, progress: { done, steps, text } }) {
  if (ended) return twoLines(badge(MOODS[state], state), error ? sentence(error.message) : text !== state && text);
  return h(
    ".usage",
    steps ? meter(done / steps, "Progress", MOODS[state]) : badge(MOODS[state], state),
    h(".detail", text),
  );
}

export function jobTable(jobs, ifEmpty) {
  return table(
    "Jobs",
    jobs,
    {
      Job: job => twoLines(jobText(job), `by ${userText(job.by)} on ${job.peer}`),
      State: progress,
      Started: job => when(job.started),
      Actions: job => !job.ended && action("JobCancel", "Cancel", () => cancel(job), { about: jobText(job) }),
    },
    { key: job => job.id, ifEmpty },
  );
}

function cancel(job) {
  open({
    title: `Cancel the job "${jobText(job)}"`,
    verb: "Cancel job",
    request: () => ({
      method: "POST",
      path: at`jobs/${job.id}/cancel`,
      command: command("job cancel", [job.id]),
      done: "The job is being cancelled.",
    }),
  });
}

// Some events have only the ID of their node.
const nodeName = id => may("GetPeers") && use("peers", { every: 20 }).data?.find(peer => peer.id === id)?.name;
export const describeEvent = event => eventText(event, nodeName);

export function eventLine(event, detail) {
  return h(
    ".event",
    h("span", { class: `${eventMood(event)}-text` }, icon(eventMood(event))),
    h("div", twoLines(describeEvent(event), detail)),
  );
}

export function eventList(events) {
  if (!events.length) return empty("Nothing has happened yet.");
  return h(
    "ul.events",
    [...events].reverse().map(event => h("li", { key: event.id }, eventLine(event, when(event.timestamp)))),
  );
}
