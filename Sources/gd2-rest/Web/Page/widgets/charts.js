// Graphs of the last hour or day. An unknown value is a gap.
import { withQuery } from "../lib/api.js";
import { draw, h } from "../lib/dom.js";
import { bytes, clock, isKnown, list, rate } from "../lib/format.js";
import { use } from "../lib/resources.js";
import { card, choice, loaded } from "./basics.js";

const CHARTS = [
  {
    title: "Throughput",
    format: rate,
    series: [
      ["Read", "read-rate", "--read"],
      ["Write", "write-rate", "--write"],
    ],
  },
  { title: "Used space", format: bytes, series: [["Used", "used", "--used"]] },
];
const graphs = new Map(),
  pointed = new Map();
let range = "hour",
  library,
  Dygraph;

export const useSamples = (path, version) =>
  use(withQuery(path, { range }), { slot: path, every: 30, atLatest: 120, events: null, version });

// Returns the newest sample that has `field`, unless it is too old to be called current.
export const latest = (info, field) =>
  info.samples
    .slice(-6)
    .reverse()
    .find(sample => isKnown(sample[field]));

export function trend(info) {
  const known = info.samples.filter(sample => isKnown(sample.used));
  const last = known.at(-1),
    first = known[0];
  if (first === last) return "";
  const change = last.used - first.used,
    since = `since ${clock(first.time)}`;
  return change ? `${change > 0 ? "+" : "−"}${bytes(Math.abs(change))} ${since}` : `No change ${since}`;
}

export function charts(resource, note) {
  const ranges = choice("Time range", { hour: "1 hour", day: "24 hours" }, range, chosen => (range = chosen));
  return h(
    ".columns",
    CHARTS.map(chart =>
      card(
        chart.title,
        ranges,
        loaded(resource, info => {
          const missing = info["missing-nodes"];
          return h(
            ".chart",
            legend(chart, info),
            plot(chart, info),
            h("p.detail", note, missing.length > 0 && h("span.warn-text", ` Excludes ${list(missing)} (no response).`)),
          );
        }),
      ),
    ),
  );
}

function legend({ title, series, format }, info) {
  const chosen = info.samples[pointed.get(title)],
    sample = chosen ?? latest(info, series[0][1]);
  return h(
    ".legend",
    series.map(([label, field, color]) =>
      h(
        "span",
        h("i", { style: { background: `var(${color})` } }),
        `${label} `,
        h("b", isKnown(sample?.[field]) ? format(sample[field]) : "unknown"),
      ),
    ),
    chosen && h("span.quiet-text", `at ${clock(chosen.time)}`),
  );
}

async function loadLibrary() {
  try {
    await import("../dygraph.js");
  } catch {
    // The next render tries again.
    library = null;
    return;
  }
  // The legend sets style attributes, which the content security policy forbids (src/plugins/legend.js of dygraphs).
  const { PLUGINS, Plugins } = window.Dygraph;
  PLUGINS.splice(PLUGINS.indexOf(Plugins.Legend), 1);
  Dygraph = window.Dygraph;
  draw();
}

function plot(chart, info) {
  library = library ?? loadLibrary();
  const onkeydown = event => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key],
      last = info.samples.length - 1;
    if (!step) return;
    pointed.set(chart.title, Math.min(Math.max((pointed.get(chart.title) ?? last + 1) + step, 0), last));
    graphs.get(event.currentTarget)?.graph.setSelection(pointed.get(chart.title));
  };
  const isEmpty = !info.samples.some(sample => isKnown(sample[chart.series[0][1]]));
  return h(
    ".plot-frame",
    h(".plot", {
      opaque: true,
      tabindex: 0,
      role: "img",
      "aria-label": `${chart.title} graph. Use the arrow keys to select a time.`,
      onkeydown,
      onblur: () => pointed.delete(chart.title),
      updated: element => update(element, chart, info),
    }),
    isEmpty && h(".no-samples", "No samples"),
  );
}

function update(element, chart, info) {
  for (const [other, { graph }] of graphs) {
    if (other.isConnected) continue;
    graph.destroy();
    graphs.delete(other);
  }
  const color = name => getComputedStyle(element).getPropertyValue(name).trim();
  const known = graphs.get(element),
    theme = color("--line");
  if (!Dygraph || (known?.info === info && known.theme === theme)) return;
  const rows = info.samples.map(sample => [
    new Date(sample.time * 1000),
    ...chart.series.map(([, field]) => sample[field] ?? NaN),
  ]);
  const options = optionsFor(chart, rows, color);
  known?.graph.updateOptions({ ...options, file: rows });
  graphs.set(element, { graph: known?.graph ?? new Dygraph(element, rows, options), info, theme });
}

// See https://dygraphs.com/options.html.
function optionsFor({ title, series, format }, rows, color) {
  const highest = Math.max(1024 ** 2, ...rows.flatMap(row => row.slice(1)).filter(Number.isFinite));
  // A young cluster's graph starts at its first sample, unless that would leave fewer than 20 steps.
  const first = Math.min(
    rows.findIndex(row => Number.isFinite(row[1])),
    rows.length - 20,
  );
  const point = row => {
    pointed.set(title, row);
    draw();
  };
  return {
    labels: ["Time", ...series.map(([label]) => label)],
    colors: series.map(([, , name]) => color(name)),
    interactionModel: {},
    fillGraph: true,
    fillAlpha: 0.14,
    strokeWidth: 2,
    pointSize: 2,
    valueRange: [0, highest * 1.15],
    dateWindow: [rows[Math.max(first, 0)][0].getTime(), rows.at(-1)[0].getTime()],
    labelsKMG2: true,
    rightGap: 18,
    gridLineColor: color("--line"),
    gridLineWidth: 1,
    axisLineColor: color("--line"),
    axes: {
      x: { drawGrid: false, pixelsPerLabel: 50, axisLabelFormatter: clock },
      y: { axisLabelWidth: 68, pixelsPerLabel: 34, axisLabelFormatter: value => (value ? format(value) : "0") },
    },
    highlightCallback: (event, time, points, row) => point(row),
    unhighlightCallback: () => point(undefined),
  };
}
