import { h } from "../lib/dom.js";
import { sentence } from "../lib/format.js";
import { session, signIn } from "../lib/session.js";
import { copyable, notice } from "../widgets/basics.js";

export const brand = () => h(".brand", h("img", { src: "ui/icon.svg", alt: "" }), "gd2");

export function signInView() {
  const onsubmit = event => {
    event.preventDefault();
    signIn(event.target.elements.token.value);
    event.target.reset();
  };
  return h(
    "main.sign-in",
    { key: "sign-in" },
    h(
      ".card",
      brand(),
      h("h1", { tabindex: -1 }, "Sign in"),
      session.message && notice("bad", sentence(session.message)),
      !isSecureContext &&
        notice(
          "warn",
          "This connection is not encrypted. ",
          h("a", { href: location.href.replace(/^http:/, "https:") }, "Use HTTPS"),
          " instead.",
        ),
      h("p", "Run this as root on any node, and open the link that it prints:"),
      copyable("glustercli web"),
      h(
        "form",
        { onsubmit },
        h(
          ".field",
          h("label", { for: "token" }, "Or paste a link or a user's token"),
          h("input", {
            id: "token",
            name: "token",
            type: "password",
            autocomplete: "current-password",
            required: true,
          }),
        ),
        h("button.primary", "Sign in"),
      ),
    ),
  );
}
