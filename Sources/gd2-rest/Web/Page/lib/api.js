// The REST API. Paths are relative, so that the page works below any path of a proxy.

// A link's session is shared by all tabs, because the link cannot be used again. A pasted token may never expire, so it
// stays in its tab. Neither is a cookie, which browsers would also send to other services on the host.
export const credentials = {
  get token() {
    return sessionStorage.getItem("token") ?? localStorage.getItem("token");
  },
  get isSession() {
    return this.token !== null && sessionStorage.getItem("token") === null;
  },
  save(token, { isSession }) {
    sessionStorage.removeItem("token");
    (isSession ? localStorage : sessionStorage).setItem("token", token);
  },
  forget() {
    (this.isSession ? localStorage : sessionStorage).removeItem("token");
  },
};

// Encodes the values in a path: at`volumes/${name}/start`.
export const at = (parts, ...values) => String.raw(parts, ...values.map(encodeURIComponent));

// Omits empty parameters. URLSearchParams would encode a space as "+".
export function withQuery(path, parameters) {
  const pairs = Object.entries(parameters)
    .filter(([, value]) => value)
    .map(([name, value]) => at`${name}=${value}`);
  return pairs.length ? path + (path.includes("?") ? "&" : "?") + pairs.join("&") : path;
}

// Throws an error with the server's message, status and fields. The status is 0 if there was no response.
export async function send(method, path, options = {}) {
  const { body, token = credentials.token, signal = AbortSignal.timeout(70000) } = options;
  const headers = { ...options.headers, ...(token && { Authorization: `Bearer ${token}` }) };
  const response = await fetch(`v1/${path}`, {
    method,
    headers,
    signal,
    body: JSON.stringify(body),
    cache: "no-store",
  }).catch(() => {
    throw Object.assign(new Error(`${location.hostname} is not responding`), { status: 0 });
  });
  if (response.ok) return response;
  const answer = await response.json().catch(() => null);
  const message = answer?.errors?.map(error => error.message).join("; ") ?? `HTTP status ${response.status}`;
  throw Object.assign(new Error(message), { status: response.status, fields: answer?.errors?.[0]?.fields });
}

export const get = async path => (await send("GET", path)).json();
