// The REST API. Paths are relative, so that the page works below any path of a proxy.

export const session = {
  get token() { return sessionStorage.getItem("token"); },
  set token(value) { value ? sessionStorage.setItem("token", value) : sessionStorage.removeItem("token"); },
  // The names of the routes that the user may call.
  actions: new Set(),
};

// Throws an error with the server's message and status.
export async function send(method, path, { body, headers = {}, signal = AbortSignal.timeout(70000) } = {}) {
  if (session.token) headers = { ...headers, Authorization: `Bearer ${session.token}` };
  const response = await fetch(`v1/${path}`, { method, headers, signal, body: JSON.stringify(body), cache: "no-store" })
    .catch(() => { throw new Error("this node is not responding"); });
  if (response.ok) return response;
  const answer = await response.json().catch(() => null);
  const message = answer?.errors?.map(error => error.message).join("; ") ?? `HTTP status ${response.status}`;
  throw Object.assign(new Error(message), { status: response.status });
}

export const get = async path => (await send("GET", path)).json();
export const pause = ms => new Promise(resolve => setTimeout(resolve, ms));

// Calls `changed` on each event or heartbeat, and when the stream breaks. EventSource can't send a token.
export async function follow(changed, signal) {
  while (!signal.aborted) {
    try {
      const reader = (await send("GET", "events/stream", { signal })).body.getReader();
      while (!(await reader.read()).done) changed();
    } catch {
      // The next load reports the error.
    }
    changed();
    await pause(3000);
  }
}
