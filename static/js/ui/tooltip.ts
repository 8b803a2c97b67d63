// The page's one tooltip, which explains any element that has a `data-term`.

import { announce } from "../core/announce.ts";
import { definitions, glossary } from "../core/glossary.js";

const HOVER_MS = 420;
const LONG_PRESS_MS = 500;
/** The glossary waits until the first picture has loaded. */
const GLOSSARY_DELAY_MS = 2_000;
/** A hand that rests on the mouse moves it by less than this. */
const JITTER_PX = 6;
const MARGIN_PX = 8;
const CONTROLS = "button, a, summary, label, input, textarea, select, [role=button], [role=slider]";
/** A pressed element may be gone by the time its event bubbles. */
const CAPTURE = { capture: true };

const closest = ({ target }: Event, selector: string) =>
  target instanceof Element ? target.closest<HTMLElement>(selector) : null;
const termOf = (event: Event) => closest(event, "[data-term]");
const isTouch = (event: MouseEvent) => (event as PointerEvent).pointerType === "touch";
const element = (tag: string, textContent: string) => Object.assign(document.createElement(tag), { textContent });

class Tooltip {
  /** A screen reader hears this from the announcer. */
  readonly box = Object.assign(document.createElement("div"), { id: "tip", ariaHidden: "true", hidden: true });
  term: HTMLElement | null = null;
  /** Whether the latest press was a touch. Not every browser says so in the click that follows. */
  wasTouched = false;
  #timer = 0;
  readonly #heard = new Set<string>();

  open(term: HTMLElement | null, delayMs = 0): void {
    if (term === this.term) return;
    this.close();
    this.term = term;
    if (term) this.#timer = setTimeout(() => this.#show(term), delayMs);
  }

  close(): void {
    clearTimeout(this.#timer);
    this.box.hidden = true;
    this.term = null;
  }

  async #show(term: HTMLElement): Promise<void> {
    const [title, meaning] = (await definitions())?.[term.dataset.term!] ?? [];
    if (!title || this.term !== term || !term.isConnected) return;
    const { command, more } = term.dataset;
    const text = more ? `${meaning} ${more}` : meaning;
    this.box.replaceChildren(element("b", title), element("span", text), command ? element("code", command) : "");
    this.box.hidden = false;
    this.#place(term.getBoundingClientRect());
    if (term.matches(":focus")) this.#speak(term, term.matches(CONTROLS) ? text : `${title}: ${text}`);
  }

  /** A word only takes the focus to be explained, and has no name of its own. A control takes it all the time, so it's explained once. */
  #speak(term: HTMLElement, text: string): void {
    if (term.matches(CONTROLS) && this.#heard.has(text)) return;
    announce(() => (term.matches(":focus") && this.#heard.add(text) ? text : ""), this, true);
  }

  #place(anchor: DOMRect): void {
    const { width, height } = this.box.getBoundingClientRect();
    const x = Math.max(MARGIN_PX, Math.min(innerWidth - width - MARGIN_PX, anchor.left + (anchor.width - width) / 2));
    const below = anchor.bottom + MARGIN_PX;
    const y = below + height < innerHeight ? below : Math.max(MARGIN_PX, anchor.top - height - MARGIN_PX);
    this.box.style.transform = `translate(${Math.round(x)}px, ${Math.round(y)}px)`;
  }
}

export function startTooltips(): void {
  const tooltip = new Tooltip();
  document.body.append(tooltip.box);
  setTimeout(glossary, GLOSSARY_DELAY_MS);
  followMouse(tooltip);
  followTouch(tooltip);
  document.addEventListener(
    "focusin",
    (event) => (event.target as Element).matches(":focus-visible") && tooltip.open(termOf(event)),
  );
  document.addEventListener("focusout", (event) => termOf(event) === tooltip.term && tooltip.close());
  document.addEventListener("keydown", (event) => event.key === "Escape" && tooltip.close());
  addEventListener("scroll", () => tooltip.close(), { passive: true });
}

/** After a button is pressed, nothing opens until the pointer moves on, so that the result stays visible. */
function followMouse(tooltip: Tooltip): void {
  let pressed: { x: number; y: number; term: HTMLElement | null } | null = null;

  function onPress(event: MouseEvent): void {
    if (event.type === "click" && tooltip.wasTouched) return;
    const word = closest(event, CONTROLS) || isTouch(event) ? null : termOf(event);
    if (!word || tooltip.box.hidden) tooltip.close();
    if (word) {
      pressed = null;
      tooltip.open(word);
    } else if (!isTouch(event) && event.detail) {
      pressed = { x: event.clientX, y: event.clientY, term: termOf(event) };
    }
  }

  document.addEventListener("pointerdown", onPress, CAPTURE);
  document.addEventListener("click", onPress, CAPTURE);
  document.addEventListener(
    "pointerover",
    (event) => !isTouch(event) && termOf(event) !== tooltip.term && tooltip.close(),
  );
  document.addEventListener("pointermove", (event) => {
    if (isTouch(event) || (pressed?.term && pressed.term === termOf(event))) return;
    if (pressed && Math.hypot(event.clientX - pressed.x, event.clientY - pressed.y) < JITTER_PX) return;
    pressed = null;
    tooltip.open(termOf(event), HOVER_MS);
  });
}

/** A tap explains a word, and a long press explains a button without pressing it. The next tap closes the tooltip. */
function followTouch(tooltip: Tooltip): void {
  let timer = 0;
  let previousTerm: HTMLElement | null = null;
  let isLongPress = false;
  let pressedAt = 0;

  function onPointerDown(event: PointerEvent): void {
    tooltip.wasTouched = isTouch(event);
    if (!tooltip.wasTouched) return;
    const term = termOf(event);
    previousTerm = tooltip.term;
    isLongPress = false;
    pressedAt = event.timeStamp;
    clearTimeout(timer);
    timer = setTimeout(() => {
      isLongPress = Boolean(term);
      tooltip.open(term);
    }, LONG_PRESS_MS);
  }

  function onPointerEnd(event: Event): void {
    clearTimeout(timer);
    // On a busy page, the timer can run before the end of a short tap is delivered.
    if (event.timeStamp - pressedAt < LONG_PRESS_MS) isLongPress = false;
  }

  function onClick(event: MouseEvent): void {
    if (!tooltip.wasTouched) return;
    if (isLongPress) {
      event.preventDefault();
      event.stopPropagation();
    } else {
      tooltip.open(termOf(event) === previousTerm || closest(event, CONTROLS) ? null : termOf(event));
    }
    isLongPress = false;
  }

  addEventListener("pointerdown", onPointerDown, CAPTURE);
  addEventListener("click", onClick, CAPTURE);
  for (const type of ["pointerup", "pointercancel"]) addEventListener(type, onPointerEnd, CAPTURE);
  addEventListener("contextmenu", (event) => isLongPress && event.preventDefault());
}
