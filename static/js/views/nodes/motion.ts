// Animates Raft's messages and the scheduler's bindings, slowly enough to follow. The browser runs each animation by itself.

import { cutBetween } from "../../state/links.js";
import { t } from "../../words.js";
import { routeBetween, routeToKubelet } from "./cables.tsx";
import type { Boxes } from "./measure.ts";
import styles from "./overlay.module.css";
import { distance, type Point } from "./routes.ts";
import type { Arrival, Scene } from "./scene.ts";

const HOP_MS = 700;
const HEARTBEAT_MS = 1_500;
const BINDING_SHOWN_MS = 3_500;
const IN_FLIGHT_MAX = 36;

interface Surface {
  layer: HTMLElement;
  scene: Scene;
  boxes: Boxes;
}

export class Motion {
  #heartbeatAt = 0;
  #binding = { text: "", until: 0 };

  /** The scheduler's latest decision, for a few seconds after it's made. */
  get binding(): string {
    return performance.now() < this.#binding.until ? this.#binding.text : "";
  }

  update(layer: HTMLElement, scene: Scene, boxes: Boxes): void {
    const { store } = scene;
    const surface = { layer, scene, boxes };
    const arrivals = store.arrivals.splice(0);
    if (store.isPast || !scene.shows.includes("members")) return;
    for (const { frame } of arrivals) {
      sendRaftMessages(surface, frame);
      for (const [table, , old, row] of frame.d) {
        if (table === "story" && !old && row?.reason.key === "pod-scheduled") this.#bind(surface, row.reason.params);
      }
    }
    if (store.pace?.paused || store.connection !== "open" || performance.now() - this.#heartbeatAt < HEARTBEAT_MS) return;
    this.#heartbeatAt = performance.now();
    sendHeartbeats(surface);
  }

  /** A binding goes from the scheduler to etcd, and then the kubelet hears about it. */
  #bind(surface: Surface, { pod, node }: Record<string, string>): void {
    this.#binding = { text: t("bind {pod} → {node}", { pod: pod.split("/").pop()!, node }), until: performance.now() + BINDING_SHOWN_MS };
    const { etcd, "kube-scheduler": scheduler } = surface.scene.store.table("office");
    if (scheduler && scheduler.holder !== etcd.holder) send(surface, routeBetween(surface, scheduler.holder, etcd.holder), "write");
    send(surface, routeToKubelet(surface, node), "write", HOP_MS);
  }
}

function sendRaftMessages(surface: Surface, { messages = [] }: Arrival["frame"]): void {
  const distinct = new Map(messages.map(([, ...message]) => [message.join(" "), message]));
  for (const [from, to, kind] of distinct.values()) {
    if (kind.startsWith("heartbeat")) continue;
    const route = routeBetween(surface, from, to);
    if (kind.endsWith("reply")) send(surface, route, "reply", HOP_MS);
    else send(surface, route, kind.includes("vote") ? "vote" : "write");
  }
}

/** The lab doesn't report each heartbeat, so they're drawn between the leader and every member that it can reach. */
function sendHeartbeats(surface: Surface): void {
  const { store } = surface.scene;
  const members = Object.entries(store.table("member"));
  const leader = members.find(([, member]) => member.role === "leader")?.[0];
  for (const [name, { role }] of members) {
    if (!leader || name === leader || cutBetween(store, leader, name)) continue;
    send(surface, routeBetween(surface, leader, name), "heartbeat");
    if (role !== "down") send(surface, routeBetween(surface, name, leader), "reply", HOP_MS);
  }
}

function send({ layer }: Surface, route: Point[] | null, kind: "heartbeat" | "reply" | "vote" | "write", delay = 0): void {
  if (!route || document.hidden || layer.childElementCount >= IN_FLIGHT_MAX || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  let length = 0;
  const traveled = route.map((point, i) => (length += i && distance(route[i - 1], point)));
  if (!length) return;
  const message = layer.appendChild(document.createElement("i"));
  message.className = styles.message;
  message.dataset.message = kind;
  const keyframes = route.map(([x, y], i) => ({ translate: `${x}px ${y}px`, opacity: 1, offset: traveled[i] / length }));
  message.animate(keyframes, { duration: HOP_MS, delay, easing: "ease-in-out" }).onfinish = () => message.remove();
}
