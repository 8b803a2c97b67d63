// Plays a short list of prompts on a live shop. Each says one thing, offers one action, and ends on a state of the cluster.
//
// The page's template has the headline, the owner's line and the main button. A prompt only rewrites them.

import { effect, signal, untracked } from "@preact/signals";
import type { VNode } from "preact";
import { PowerButton } from "../../cluster/power-button.tsx";
import { keepDrawn } from "../../core/draw.ts";
import { isRunning } from "../../core/lab.ts";
import { prefersReducedMotion } from "../../core/reduced-motion.ts";
import { Stage } from "../../views/stage/stage.tsx";
import type { Layer } from "../../views/stage/view.ts";
import { Viewport } from "../../views/viewport.ts";
import { t } from "../../words.js";
import { LiveShop } from "./live-shop.ts";

/** Whatever a prompt leaves out stays as the one before had it. */
export interface Prompt {
  headline?(): string;
  /** What the owner says. */
  line?: string;
  /** The main button's text. */
  label?: string;
  /** What the main button does. In the last prompt, or if no prompt has an action, it does what the template says. */
  act?(): unknown;
  /** Runs when the prompt begins. */
  begin?(): void;
  /** Only the last prompt has no end. */
  until?(): boolean;
  hasPoppablePods?: boolean;
  /** Return what a machine's power button does, if it has one. */
  power?(node: string): (() => unknown) | undefined;
}

interface Options {
  layers: Layer[];
  showsForecasts?: boolean;
  /** Draw something in the stage's place, or return false. */
  drawInstead?(): boolean;
}

/** A visitor may know no Kubernetes terms yet. */
export const SHOP_LAYERS: Layer[] = [
  "workers",
  "customers",
  "services",
  "plain",
  "basics",
  "control-plane",
  "deployments",
  "heartbeats",
];

export const place = document.getElementById("home-cluster")!;
export const viewport = new Viewport(place);
export const shop = new LiveShop(place.dataset.lab!);

const page = place.closest(".shopfront")!;
const headline = page.querySelector("h1")!;
const line = page.querySelector<HTMLElement>("[data-line]")!;
const refusal = page.querySelector<HTMLElement>("[data-failure]")!;
const button = page.querySelector<HTMLButtonElement>(".press .primary");

/** Pop a pod that has a spare, so that no customer notices. */
export function popOne(): void {
  const { pods } = shop;
  void shop.pop([(pods.find(({ app }) => app === "web") ?? pods[0]).key]);
}

/** The prompt that counts the popped pods back in. */
export const countBackIn = (line: string): Prompt => ({
  headline: () => t("Want {wanted}, have {ready}.", shop.counts),
  line,
  until: () => shop.isRepaired,
});

export function play(prompts: Prompt[], { layers, showsForecasts, drawInstead }: Options): void {
  const index = signal(0);
  const hasActions = prompts.some(({ act }) => act);
  const last = prompts.length - 1;
  const current = () => prompts[index.value];
  const isOnward = () => index.value === last || !hasActions;
  const loading = shop.load(place.dataset.frame!, "own" in place.dataset);
  loading.then(
    () => prompts[0].begin?.(),
    () => {
      place.hidden = true;
      index.value = last;
    },
  );

  effect(() => {
    // Without a lab, the way on is still open.
    if (shop.failure) index.value = last;
    else if (shop.store.loaded && current().until?.()) {
      index.value += 1;
      untracked(() => current().begin?.());
    }
  });

  effect(() => {
    const prompt = current();
    write(refusal, shop.failure);
    // The last headline would claim something that didn't happen.
    if (!shop.failure && !place.hidden) write(headline, prompt.headline?.());
    write(line, prompt.line);
    if (!button) return;
    write(button, prompt.label);
    const isWaiting = !isOnward() && (!prompt.act || shop.pending.size > 0);
    button.setAttribute("aria-disabled", String(isWaiting));
    button.disabled = false;
  });

  button?.addEventListener("click", (event) => {
    if (isOnward()) return;
    event.preventDefault();
    const prompt = current();
    // A pop has ended a moment before the picture shows it.
    const isFree = () => prompt === current() && !shop.pending.size && !shop.isPopping;
    if (event.detail <= 1)
      loading.then(
        () => isFree() && prompt.act?.(),
        () => {},
      );
  });

  function popAt(event: Event): void {
    const pod = (event.target as Element).closest<HTMLElement>("[data-kind=Pod][role=button]");
    if (!pod) return;
    event.preventDefault();
    // The pod is about to take the focus with it.
    if (event.type === "keydown") button?.focus({ preventScroll: true });
    void shop.pop([pod.dataset.key!]);
  }
  // The second click of a double click may hit a neighbor that has moved up.
  place.addEventListener("click", (event) => event.detail <= 1 && popAt(event), { capture: true });
  place.addEventListener("keydown", (event) => ["Enter", " "].includes(event.key) && popAt(event));

  // A whole floor is easier to hit than its button, unless the click may have been meant for a pod.
  place.addEventListener("click", ({ target, detail }) => {
    const node = (target as Element).closest<HTMLElement>("[data-node]")?.dataset.node;
    if (node && detail <= 1 && index.value === last && !current().hasPoppablePods) current().power?.(node)?.();
  });

  function powerButton(name: string): VNode | undefined {
    const onPress = current().power?.(name);
    if (!onPress) return undefined;
    const { power } = shop.store.table("machine")[name];
    const press = ({ detail }: MouseEvent) => detail <= 1 && onPress();
    return <PowerButton name={name} power={power} isWaiting={shop.pending.has(name)} onPress={press} />;
  }

  keepDrawn(() => {
    const { store } = shop;
    if (!store.loaded) return;
    store.watchPicture();
    const { hasPoppablePods } = current();
    if (drawInstead?.()) return;
    viewport.show(
      "nodes",
      <Stage
        store={store}
        size={viewport.size}
        setup={{ layers }}
        explains
        hidesForecasts={!showsForecasts}
        isRunning={store !== shop.lab?.store || isRunning(store)}
        powerButton={powerButton}
      />,
    );
    markPods(hasPoppablePods ? shop.pods : []);
  });
}

function write(element: HTMLElement, text?: string): void {
  if (text !== undefined && text !== element.textContent) element.textContent = text;
}

/** Turn these pods into buttons. The stage's `select` would do that to everything in the picture. */
function markPods(poppable: { key: string }[]): void {
  for (const element of place.querySelectorAll<HTMLElement>("[data-kind=Pod]")) {
    const key = element.dataset.key!;
    const isButton = poppable.some((pod) => pod.key === key);
    if (element.tabIndex === 0 && element.dataset.phase === "gone") burst(element);
    element.setAttribute("role", isButton ? "button" : "img");
    element.toggleAttribute("data-popping", shop.pending.has(key));
    if (isButton) element.tabIndex = 0;
    else element.removeAttribute("tabindex");
  }
}

function burst(pod: HTMLElement): void {
  if (prefersReducedMotion()) return;
  const [box, room] = [pod, place].map((each) => each.getBoundingClientRect());
  const ring = Object.assign(document.createElement("i"), { className: "burst" });
  ring.style.left = `${box.left + box.width / 2 - room.left}px`;
  ring.style.top = `${box.top + box.height / 2 - room.top}px`;
  ring.style.color = getComputedStyle(pod).getPropertyValue("--app");
  ring.addEventListener("animationend", () => ring.remove());
  place.append(ring);
}
