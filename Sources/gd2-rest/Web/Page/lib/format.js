// Formats numbers, times and messages.

const UNITS = ["B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"];
const TIMES = [
  [86400, "day"],
  [3600, "hour"],
  [60, "minute"],
  [1, "second"],
];

export const isKnown = value => value !== undefined && value !== null;
export const number = value => Number(value).toLocaleString("en");
export const count = (value, noun, plural = `${noun}s`) => `${number(value)} ${value === 1 ? noun : plural}`;
export const sum = values => values.reduce((total, value) => total + value, 0);

export function bytes(value) {
  const power = Math.floor(Math.log2(Math.max(value, 1)) / 10),
    scaled = value / 1024 ** power;
  return `${Number(scaled.toFixed(power === 0 || scaled >= 100 ? 0 : 1))} ${UNITS[power]}`;
}

export const rate = value => `${bytes(value)}/s`;

export function duration(seconds) {
  const [length, unit] = TIMES.find(([each]) => seconds >= each) ?? [1, "second"];
  return count(Math.floor(seconds / length), unit);
}

// Does not round, so 36 hours are not shown as 1 day.
export function exactDuration(seconds) {
  const [length, unit] = TIMES.find(([each]) => seconds % each === 0);
  return count(seconds / length, unit);
}

// `time` is RFC 3339 text, a Date, or seconds since 1970.
export const date = time => new Date(typeof time === "number" ? time * 1000 : time);
export const day = time => date(time).toLocaleDateString([], { dateStyle: "medium" });
export const clock = time =>
  date(time).toLocaleTimeString([], { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
export const moment = time => `${day(time)}, ${clock(time)}`;

export function ago(time) {
  const seconds = (Date.now() - date(time)) / 1000;
  if (seconds < -300 || seconds >= 86400) return moment(time);
  return seconds < 60 ? "just now" : `${duration(seconds)} ago`;
}

export const capitalized = text => text.charAt(0).toUpperCase() + text.slice(1);

// The API's messages are clauses. A first word with digits or punctuation is a name, and keeps its case.
export function sentence(text) {
  const begun = /^[a-z]+[ ,]/.test(text) ? capitalized(text) : text;
  return /[.?]$/.test(begun) ? begun : `${begun}.`;
}

export const list = items => new Intl.ListFormat("en").format(items);
