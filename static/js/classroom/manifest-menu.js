// "Open a manifest" in the console's lab, which loads a file from the instructor's library into the YAML editor.

import "../../css/manifest-menu.css";
import { t } from "../words.js";
import { element } from "./page-controls.js";

/**
 * Add the button to a place. The list is fetched each time, so it includes files added during the class.
 * @param {HTMLElement} place
 * @param {(name: string, text: string) => void} write opens a file in the editor
 */
export function startManifestMenu(place, write) {
  const content = element("div", {});
  const library = element("a", { href: "/teach#library", target: "_blank", rel: "noopener" }, t("My library"));
  const close = element("button", { type: "button", className: "tool", onclick: () => dialog.close() }, t("Close"));
  const dialog = element("dialog", { className: "manifest-menu", ariaLabel: t("Open a manifest") },
    element("div", {}, element("h2", {}, t("Open a manifest")), content, element("footer", {}, library, close)));
  dialog.addEventListener("click", ({ target }) => target === dialog && dialog.close());
  const tell = (text) => content.replaceChildren(element("p", { role: "status" }, text));

  async function load(url) {
    try {
      return await (await fetch(url, { redirect: "error" })).json();
    } catch {
      tell(t("Your library couldn’t be loaded. Check that you’re still signed in, and try again."));
      return null;
    }
  }

  async function open(url) {
    const file = await load(url);
    if (!file || !dialog.open) return;
    dialog.close();
    write(file.name, file.text);
  }

  async function show() {
    tell(t("Loading…"));
    dialog.showModal();
    const { manifests } = (await load("/teach/library/manifests")) ?? {};
    if (!manifests) return;
    if (!manifests.length) return tell(t("You have no manifests yet. Add some to your library."));
    content.replaceChildren(...manifests.map(({ name, url }) => element("button", { type: "button", className: "mono", onclick: () => open(url) }, name)));
    content.firstChild.focus();
  }

  place.append(element("button", { type: "button", className: "tool", onclick: show }, t("Open a manifest")));
  document.body.append(dialog);
}
