// Runs on every page before the first paint, as a classic script: the theme, the announcer and the header's menus.

import "../theme.js";
import { startAnnouncer } from "../ui/announcer/announcer.ts";
import { applySettings, startSwitches } from "../ui/settings.ts";

function startMenu(id: string): void {
  const button = document.getElementById(`${id}-button`)!;
  const isOpen = () => button.getAttribute("aria-expanded") === "true";
  const setOpen = (open: boolean) => button.setAttribute("aria-expanded", String(open));
  button.addEventListener("click", () => setOpen(!isOpen()));
  for (const type of ["pointerdown", "focusin"]) {
    document.addEventListener(type, ({ target }) => {
      if (isOpen() && !(target as Element).closest(`#${id}, #${id}-button`)) setOpen(false);
    });
  }
  document.addEventListener(
    "click",
    ({ target }) => {
      if (!isOpen() || !(target as Element).closest(`#view-menu button, #${id} a`)) return;
      setOpen(false);
      button.focus();
    },
    true,
  );
  document.addEventListener(
    "keydown",
    (event) => {
      if (event.key !== "Escape" || !isOpen()) return;
      event.stopImmediatePropagation();
      setOpen(false);
      button.focus();
    },
    true,
  );
}

applySettings();
addEventListener("DOMContentLoaded", () => {
  // Escape closes the inner menu first.
  startMenu("accessibility");
  startMenu("site-menu");
  startSwitches();
  startAnnouncer();
});
