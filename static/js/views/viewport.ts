// The scrolling box that shows one view of a cluster at a time. When the view changes, pods fly to their new places.

import { type ComponentChild, render } from "preact";
import type { Selection } from "../core/lab.ts";
import { prefersReducedMotion } from "../core/reduced-motion.ts";
import { tracked } from "../core/signals.ts";
import { t } from "../words.js";
import { moveFocus } from "./arrow-keys.ts";
import "./viewport.css";

/** In a shorter box, the control plane and the traffic would push the workers out of sight. */
const SHORT_PX = 320;
const MARGIN_PX = 8;
const FLIGHT_MS = 650;
/** More pods than this can't be followed by eye, and would make a phone stutter. */
const FLIGHTS_MAX = 120;

const ZOOM_MS = 380;
/** A close-up is this much larger than its thing in the shop. */
const ZOOM = 3;
/** It starts fast, because the previous picture is already gone. */
const ZOOM_EASING = "cubic-bezier(.1, .6, .2, 1)";
const EASING = "cubic-bezier(.5, 0, .2, 1)";
export const CLOSE_UP = "close-up";

export class Viewport {
  readonly element = document.createElement("div");
  /** "nodes", "apps", or a description of some figures. Empty until something is drawn. */
  shown = "";
  @tracked accessor size = { width: 0, height: 0 };
  #observer: ResizeObserver;
  readonly #closing = new AbortController();
  /** Ends the listeners that belong to this picture. */
  readonly closing = this.#closing.signal;
  /** What the close-up shows. */
  #opened?: Selection;

  /** Fill `place`, which must be positioned. */
  constructor(place: HTMLElement) {
    const { element } = this;
    element.className = "cluster-viewport";
    element.setAttribute("role", "group");
    element.setAttribute("aria-label", t("Cluster diagram"));
    element.addEventListener("keydown", (event) => moveFocus(element, event));
    place.append(element);
    this.#measure();
    this.#observer = new ResizeObserver(() => this.#measure());
    this.#observer.observe(element);
  }

  close(): void {
    this.#observer.disconnect();
    this.#closing.abort();
    render(null, this.element);
  }

  /** A close-up names the thing that it has `opened`. */
  show(view: string, content: ComponentChild, opened?: Selection): void {
    const { element } = this;
    const departures = view === this.shown ? null : this.#podBoxes();
    const left = this.#opened;
    const origin = departures && opened && this.#centerOf(opened);
    const hasFocus = element.contains(document.activeElement);
    this.#opened = opened;
    this.shown = view;
    element.classList.toggle("apps-place", view !== "nodes");
    element.parentElement?.classList.toggle("shows-apps", view !== "nodes");
    render(content, element);
    // Without a button to focus, a keyboard couldn't scroll the view. Otherwise, this stop would do nothing.
    const fits = () => element.scrollHeight <= element.clientHeight && element.scrollWidth <= element.clientWidth;
    if (element.querySelector("button") || fits()) element.removeAttribute("tabindex");
    else element.tabIndex = 0;
    if (!departures) return;
    element.scrollTo(0, 0);
    // The card that opens a close-up closes too, but it may not have been redrawn yet.
    const isAdrift = hasFocus || document.activeElement?.matches(opened ? "body, #inspector, #inspector *" : "body");
    const next = opened ? element.querySelector("[data-back]") : left && this.find(left)[0];
    if (isAdrift && (opened || left)) (next as HTMLElement | null)?.focus({ preventScroll: true });
    if (prefersReducedMotion()) return;
    if (origin) this.#zoom(1 / ZOOM, origin);
    else if (left) this.#zoom(ZOOM, this.#centerOf(left));
    else this.#fly(departures);
  }

  /** Wait until everything that's gliding has arrived. */
  async settle(): Promise<void> {
    const moving = this.element
      .getAnimations({ subtree: true })
      .filter(({ playState, effect }) => playState === "running" && effect?.getTiming().iterations === 1);
    await Promise.allSettled(moving.map(({ finished }) => finished));
  }

  /** Return the elements that show an object. */
  find({ kind, key }: Selection): Element[] {
    return [...this.element.querySelectorAll(`[data-kind="${CSS.escape(kind)}"][data-key="${CSS.escape(key)}"]`)];
  }

  /** Scroll as little as possible to show an element, or its top if it doesn't fit. The page itself stays put. */
  reveal(subject?: Element | null): void {
    if (!subject) return;
    const card = subject.matches("[data-kind=Node]") && subject.closest("[data-node]");
    const [box, room] = [card || subject, this.element].map((element) => element.getBoundingClientRect());
    // The Apps view's caption stays at the top.
    const top = room.top + (this.element.querySelector("[data-sticky] > [data-caption]")?.clientHeight ?? 0);
    this.element.scrollBy(0, Math.min(box.top - top - MARGIN_PX, Math.max(0, box.bottom - room.bottom + MARGIN_PX)));
  }

  /** Return what a box that's too short for everything should show: a worker or an app that some text names, or else the picture's anchor, such as its workers. */
  subject(names: string[] = []): Element | null {
    if (this.size.height >= SHORT_PX) return null;
    const cards = [...this.element.querySelectorAll<HTMLElement>("[data-node], [data-app], [data-workload]")];
    const matches = ({ dataset: { node, app, workload } }: HTMLElement) =>
      (node ?? app ?? workload!).split("/").filter((part) => names.includes(part)).length;
    const [named] = cards.filter(matches).sort((a, b) => matches(b) - matches(a));
    // The control plane's list of apps has their + and − buttons.
    if (named?.dataset.workload) return named.parentElement;
    return named?.querySelector("[data-pods]") ?? named ?? this.element.querySelector("[data-anchor]");
  }

  /** The size includes any scrollbar, so that a scrollbar can't change the layout that caused it. */
  #measure(): void {
    const { offsetWidth: width, offsetHeight: height } = this.element;
    if (width !== this.size.width || height !== this.size.height) this.size = { width, height };
  }

  /** Return where a thing is in the box, as a transform's origin. */
  #centerOf(target: Selection): string {
    const [box, room] = [this.find(target)[0] ?? this.element, this.element].map((each) =>
      each.getBoundingClientRect(),
    );
    const share = (start: "x" | "y", size: "width" | "height") =>
      (100 * (box[start] + box[size] / 2 - room[start])) / room[size];
    return `${share("x", "width")}% ${share("y", "height")}%`;
  }

  /** A close-up grows out of its thing, and the shop shrinks back around it. */
  #zoom(from: number, transformOrigin: string): void {
    this.element.firstElementChild?.animate(
      { scale: [from, 1], opacity: [0.4, 1], transformOrigin: [transformOrigin, transformOrigin] },
      { duration: ZOOM_MS, easing: ZOOM_EASING },
    );
  }

  #podBoxes() {
    const pods = [...this.element.querySelectorAll<HTMLElement>("[data-kind=Pod]")].slice(0, FLIGHTS_MAX);
    return new Map(pods.map((pod) => [pod.dataset.key, { pod, box: pod.getBoundingClientRect() }]));
  }

  #fly(departures: Map<string | undefined, { box: DOMRect }>): void {
    for (const [key, { pod, box }] of this.#podBoxes()) {
      const from = departures.get(key)?.box;
      if (!from?.width || !box.width) continue;
      // A class's projector is scaled.
      const scale = box.width / pod.offsetWidth;
      const start = `${(from.left - box.left) / scale}px ${(from.top - box.top) / scale}px`;
      pod.animate({ translate: [start, "0px 0px"], zIndex: [2, 2] }, { duration: FLIGHT_MS, easing: EASING });
    }
  }
}
