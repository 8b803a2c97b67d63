// The page's only source of speech. It speaks the new sentences of each `data-announce` element, and the messages from `announce`.

import type { Message } from "../../core/announce.ts";
import { Queue } from "./queue.ts";
import { sentencesOf } from "./sentences.ts";

/** Changes this close together are one announcement, which comes after whatever a change of focus says. */
const BATCH_MS = 250;
/** After this, a reader who browses the page no longer runs into an old announcement. */
const KEPT_MS = 10_000;
/** Typing a character has no result yet, and Tab only moves the focus. */
const ACTION_KEYS = /^(Enter| |Escape|Home|End|Arrow\w+|Page\w+)$/;
/** A part includes the parts inside it, except for buttons. */
const PARTS = "[data-announce]:not([data-announce] *), button[data-announce]";

/** Some screen readers miss a live region that's in a shadow root, and lose one that moves. */
function addLiveRegion(parent: Element): void {
  const live = Object.assign(document.createElement("div"), { className: "announcer unseen" });
  live.setAttribute("aria-live", "polite");
  parent.append(live);
}

export function startAnnouncer(): void {
  const queue = new Queue((part) => part instanceof HTMLButtonElement);
  let timer = 0;

  function update(): void {
    timer = 0;
    // Everything outside a modal dialog is inert, so each one gets its own region.
    const parent = [...document.querySelectorAll("dialog:modal")].at(-1) ?? document.body;
    const live = parent.querySelector(":scope > .announcer");
    if (!live) {
      addLiveRegion(parent);
      // A screen reader needs a moment to notice it.
      return schedule();
    }
    // A hidden panel's news waits until it's opened.
    const parts = [...parent.querySelectorAll(PARTS)].filter((each) => !each.textContent || each.getClientRects()[0]);
    const text = queue.next(new Map(parts.map((each) => [each, sentencesOf(each)])), performance.now());
    if (text) {
      // A lesson may only exist in the other language.
      const lang = /[가-힣]/.test(text) ? "ko" : "en";
      const line = live.appendChild(Object.assign(document.createElement("p"), { textContent: text, lang }));
      setTimeout(() => line.remove(), KEPT_MS);
    }
    if (queue.isPending) schedule();
  }

  function schedule(): void {
    timer ||= setTimeout(update, BATCH_MS);
  }

  new MutationObserver(schedule).observe(document.body, {
    subtree: true,
    childList: true,
    characterData: true,
    attributeFilter: ["hidden", "open"],
  });
  document.addEventListener("announce", (event) => {
    queue.add((event as CustomEvent<Message>).detail);
    schedule();
  });
  addEventListener("click", () => queue.noteAction(performance.now()), true);
  addEventListener("keydown", ({ key }) => ACTION_KEYS.test(key) && queue.noteAction(performance.now()), true);
  update();
}
