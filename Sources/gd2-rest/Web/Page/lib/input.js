// Parses what people type into forms, and writes glustercli commands.

// Returns the bytes, and the size as glustercli accepts it. Units are powers of 1024.
export function parseSize(text) {
  const word = text.replace(/\s/g, ""),
    match = word.match(/^(\d+\.?\d*|\.\d+)([KMGTP])i?B?$/i);
  const bytes = match && Math.floor(match[1] * 1024 ** ("KMGTP".indexOf(match[2].toUpperCase()) + 1));
  if (!bytes || bytes >= 2 ** 63) throw new Error(`invalid size "${text}": expected a number and a unit, such as 100G`);
  return { bytes, word };
}

// Requires a unit, except for 0, because 7 days that are read as 7 seconds would delete data.
export function parseDuration(text) {
  if (text === "0") return { seconds: 0, word: text };
  const [, amount, unit] = text.match(/^(\d{1,9}) ?([smhdw])$/) ?? [];
  if (!unit) throw new Error(`invalid duration "${text}": expected a whole number and a unit, such as 48h or 7d`);
  return { seconds: amount * { s: 1, m: 60, h: 3600, d: 86400, w: 604800 }[unit], word: amount + unit };
}

export function parseCount(text, label) {
  if (!/^\d{1,15}$/.test(text) || Number(text) < 1) {
    throw new Error(`invalid ${label} "${text}": expected a whole number above 0`);
  }
  return Number(text);
}

export const parseList = text => text.split(/[\s,]+/).filter(Boolean);

// Expands h{1,2} and h{1..3} as a shell does, because the manual writes bricks that way.
function expanded(text) {
  const match = text.match(/^(.*?)\{(?:(\d{1,3})\.\.(\d{1,3})|([^{}]*,[^{}]*))\}(.*)$/);
  if (!match) return [text];
  const [, before, first, last, items, after] = match;
  const parts =
    items?.split(",") ??
    Array.from({ length: last - first + 1 }, (_, step) => String(Number(first) + step).padStart(first.length, "0"));
  const rests = expanded(after);
  if (!parts.length || parts.length * rests.length > 1000)
    throw new Error(`invalid brick pattern "${text}": it must expand to between 1 and 1,000 bricks`);
  return parts.flatMap(part => rests.map(rest => before + part + rest));
}

export function parseBrick(text) {
  const match = text.match(/^\[?([^\s/]+?)\]?:(\/.*)$/);
  if (!match) throw new Error(`invalid brick "${text}": expected NODE:/PATH`);
  return { peerid: match[1], path: match[2] };
}

// Bricks are separated by lines, spaces or commas. A path may contain spaces.
export function parseBricks(text) {
  return text
    .split(/,?\s*\n\s*|,?\s+(?=\S+:\/)|,(?=[^\s/,{}]+:\/)/)
    .filter(Boolean)
    .flatMap(expanded)
    .map(parseBrick);
}

export const brickArgument = ({ peerid, path }) => `${peerid.includes(":") ? `[${peerid}]` : peerid}:${path}`;

const quoted = word => (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(word) ? word : `'${word.replace(/'/g, "'\\''")}'`);

// Returns a command line for a POSIX shell. A flag is omitted if its value is false or empty, and repeated for a list.
export function command(verb, values = [], flags = {}) {
  const options = Object.entries(flags).flatMap(([name, given]) =>
    [given]
      .flat()
      .filter(Boolean)
      .flatMap(value => {
        if (value === true) return [`--${name}`];
        return String(value).startsWith("-") ? [`--${name}=${value}`] : [`--${name}`, String(value)];
      }),
  );
  const args = values.map(String);
  const rest = args.some(arg => arg.startsWith("-")) ? [...options, "--", ...args] : [...args, ...options];
  return ["glustercli", verb, ...rest.map(quoted)].join(" ");
}
