import { h } from "../lib/dom.js";

const CIRCLE = "M12 3a9 9 0 1 0 0 18a9 9 0 0 0 0-18z";
const PATHS = {
  overview: "M4 4h7v9H4zM14 4h6v5h-6zM14 12h6v8h-6zM4 16h7v4H4z",
  volumes: "M4 6a8 3 0 0 0 16 0a8 3 0 0 0-16 0v12a8 3 0 0 0 16 0V6M4 12a8 3 0 0 0 16 0",
  nodes: "M4 4h16v7H4zM4 14h16v6H4zM8 7.5h.01M8 17h.01",
  backups: "M3 4h18v5H3zM5 9v11h14V9M10 13h4",
  trash: "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13M10 11v5M14 11v5",
  activity: "M3 12h4l3-7l4 14l3-7h4",
  users: "M12 4a4 4 0 1 0 0 8a4 4 0 0 0 0-8zM4 21a8 6 0 0 1 16 0",
  good: `${CIRCLE}M8 12.5l3 3l5-6`,
  warn: "M12 4L2.5 20h19zM12 10v5M12 17.5h.01",
  bad: `${CIRCLE}M9 9l6 6M15 9l-6 6`,
  quiet: `${CIRCLE}M8.5 12h7`,
  info: `${CIRCLE}M12 11v5M12 8h.01`,
  copy: "M9 9h11v11H9zM5 15H4V4h11v1",
  done: "M5 12.5l5 5l9-11",
};

export const icon = name =>
  h("svg.icon", { viewBox: "0 0 24 24", "aria-hidden": "true" }, h("path", { d: PATHS[name] }));
