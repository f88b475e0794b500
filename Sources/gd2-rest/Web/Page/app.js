// Starts the page, and draws it again whenever its state changes.
import { patch, whenDrawing } from "./lib/dom.js";
import { finishRender } from "./lib/resources.js";
import { route } from "./lib/router.js";
import { redeem } from "./lib/session.js";
import { frame } from "./frame/frame.js";

const root = document.getElementById("app");
let focusedPage;

const draw = whenDrawing(() => {
  patch(root, [frame()]);
  finishRender();
  const title = root.querySelector("h1");
  if (!title) return;
  document.title = `${title.textContent} · gd2`;
  // Move the focus to a new page's title, as a page load would. Choosing a tab keeps the focus.
  const page = route()
    .slice(0, route()[0] === "activity" ? 1 : 2)
    .join("/");
  if (focusedPage !== undefined && page !== focusedPage) {
    scrollTo(0, 0);
    title.focus();
  }
  focusedPage = page;
});

function navigate() {
  const link = location.hash.match(/^#link=(.*)/);
  if (link) {
    // Remove the secret from the address bar and the tab's history.
    history.replaceState(null, "", "#/");
    redeem(link[1]);
  } else if (/^#[^/]/.test(location.hash)) {
    // Earlier versions linked to a volume as #NAME.
    history.replaceState(null, "", `#/volumes/${location.hash.slice(1)}`);
  }
  draw();
}

addEventListener("hashchange", navigate);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);
navigate();
