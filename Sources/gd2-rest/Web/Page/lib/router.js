// The address after "#/" selects the view, such as #/volumes/gv0/options.

function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

export const route = () => location.hash.slice(2).split("/").filter(Boolean).map(decoded);
export const href = (...parts) => `#/${parts.filter(Boolean).map(encodeURIComponent).join("/")}`;

export function go(...parts) {
  location.hash = href(...parts);
}
