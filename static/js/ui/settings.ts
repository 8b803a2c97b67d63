// The switches in the header's menu. The root element has each one's state, as `data-NAME="on"` or `"off"`.

import { lasting } from "../storage.js";

const DEFAULTS = { animations: "on", shortcuts: "on", plain: "off" };
const FIELDS = "input:not([type=radio], [type=checkbox], [type=range]), textarea, select, [contenteditable]";

const { dataset } = document.documentElement;

/** Call this before any other script listens for keys, so that it can keep characters from all of them. */
export function applySettings(): void {
  for (const [name, usual] of Object.entries(DEFAULTS)) dataset[name] = lasting.getItem(`clusterlab.${name}`) ?? usual;
  addEventListener(
    "keydown",
    (event) => {
      const isCharacter = /^(\S|Process)$/.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey;
      if (dataset.shortcuts === "off" && isCharacter && !(event.target as Element).closest(FIELDS))
        event.stopImmediatePropagation();
    },
    true,
  );
}

export function startSwitches(): void {
  for (const name of Object.keys(DEFAULTS)) {
    const button = document.querySelector(`[data-setting=${name}]`)!;
    const show = () => button.setAttribute("aria-pressed", String(dataset[name] !== "off"));
    show();
    button.addEventListener("click", () => {
      lasting.setItem(`clusterlab.${name}`, (dataset[name] = dataset[name] === "off" ? "on" : "off"));
      show();
    });
  }
}
