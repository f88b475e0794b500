// Jobs, events and the history of changes, with one search box.
import { withQuery } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { moment, number } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { may } from "../lib/session.js";
import { badge, card, empty, loaded, matches, pageTitle, searchBox, tabs, twoLines, when } from "../widgets/basics.js";
import { pager, table } from "../widgets/table.js";
import { describeEvent, eventLine, jobTable, useJobs } from "./feeds.js";
import { historyDetail, historyText, jobText, userText } from "./sentences.js";

const PAGE = 1000;
const TABS = [
  ["jobs", "Jobs", jobs, "JobList"],
  ["events", "Events", events, "EventsList"],
  ["history", "History", changes, "AuditList"],
];
const cursors = [];
let search = "";
addEventListener("hashchange", () => cursors.splice(0));

export function view(tab = "jobs") {
  const available = TABS.filter(([, , , operation]) => may(operation));
  const [, title, content] = available.find(([address]) => address === tab) ?? [];
  return [
    pageTitle("Activity"),
    tabs(
      "Activity",
      available.map(([address, label]) => ({ title: label, route: ["activity", address], isCurrent: address === tab })),
    ),
    content
      ? card(
          title,
          searchBox(`Search ${tab}`, search, text => (search = text)),
          content(),
        )
      : h(".card", empty("This tab is not available.")),
  ];
}

const found = (items, text) => (search.trim() ? items.filter(item => matches(search, text(item))) : items);
const nothing = (all, what) =>
  all.length ? `No ${what} match your search (${number(all.length)} searched).` : `There are no ${what}.`;

function jobs() {
  const text = job =>
    [jobText(job), userText(job.by), job.peer, job.state, job.error?.message, job.id, moment(job.started)].join(" ");
  return loaded(useJobs({}), all => {
    const newest = [...all].reverse();
    return jobTable(
      found([...newest.filter(job => !job.ended), ...newest.filter(job => job.ended)], text),
      nothing(all, "jobs"),
    );
  });
}

function events() {
  const text = event => `${describeEvent(event)} ${userText(event.by) ?? ""} ${event.name} ${moment(event.timestamp)}`;
  // `until` is exclusive, so add a millisecond to keep the events that share the oldest one's time.
  const older = all => all.length === PAGE && new Date(Date.parse(all[0].timestamp) + 1).toISOString();
  return loaded(use(withQuery("events", { until: cursors.at(-1) }), { every: 300 }), all => [
    table(
      "Events",
      found([...all].reverse(), text),
      {
        Event: event => eventLine(event, event.data?.message && event.name !== "health.problem" && event.data.message),
        By: event => userText(event.by),
        Time: event => when(event.timestamp),
      },
      { key: event => event.id, ifEmpty: nothing(all, "events") },
    ),
    pager(cursors, older(all), ["Newer", "Older"]),
  ]);
}

function changes() {
  const endpoints = use("../endpoints", { every: 3600, events: null }).data ?? [];
  const summaries = new Map(endpoints.map(endpoint => [endpoint.name, endpoint.description]));
  const records = use(withQuery("audit", { limit: PAGE, continue: cursors.at(-1) }), { every: 30, atLatest: 600 });
  const text = record =>
    `${historyText(record, summaries)} ${historyDetail(record)} ${record.result} ${record.from} ${moment(record.time)}`;
  return loaded(records, all => [
    table(
      "History",
      found(all, text),
      {
        Change: record => twoLines(historyText(record, summaries), historyDetail(record)),
        Result: ({ result }) => badge({ done: "good", begun: "info", denied: "warn" }[result] ?? "bad", result),
        From: record => (record.from.startsWith("uid ") ? record.node : twoLines(record.from, `via ${record.node}`)),
        Time: record => when(record.time),
      },
      { key: record => record.id, ifEmpty: nothing(all, "records") },
    ),
    pager(cursors, records.next, ["Newer", "Older"]),
  ]);
}
