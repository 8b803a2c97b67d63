// The picture of a lab with many workers: tiles by zone or pool, and one worker drawn whole when it is opened.
//
// The tiles are painted; over them lies a single button, which stands on the tile that is pointed at or that
// the arrow keys came to. It says what the tile shows, and leads into the worker.

import { h } from "preact";
import { invalidate } from "../core/draw.ts";
import { ink } from "../ink.js";
import "../../css/tiles.css";
import { many, number, t } from "../words.js";
import { neighbour, placeAt, tileAt, tilesLayout } from "./layout.js";
import { legend } from "./legend.js";
import { Painter, roomFor } from "./paint.js";
import { found, groupWord, groupsOf, poolsOf, sentenceOf, standings, waitingPods } from "./reading.js";

/** What is said of a tile takes so much at most, as tiles.css has it. */
const SAID_WIDTH = 300;

/** What workers stand together by. */
const KINDS = ["zone", "pool"];

export class Tiles {
  /** @param {boolean} hasGroups whether the page has an inspector for zones and pools */
  constructor(store, hasGroups) {
    Object.assign(this, { store, hasGroups, by: "zone", at: { zone: 0, index: 0 }, size: null, all: [], isPointed: false, sought: "", hasToFocus: false });
    this.actions = {};
  }

  /** Return the name of the worker that's shown instead of the tiles, or an empty string. */
  openedWorker() {
    const { store } = this;
    const name = store.opened.name;
    const isOpen = Boolean(name && store.table("machine")[name] && (this.wasOpen || store.opened.isReady));
    // The focus returns to the worker's tile, unless it's in use elsewhere on the page.
    if (this.wasOpen && !isOpen) this.hasToFocus = !document.activeElement?.closest("input, textarea, #story, .time");
    this.wasOpen = isOpen;
    return isOpen ? name : "";
  }

  back(name) {
    const one = standings(this.store).find((each) => each.name === name);
    return h("div", { class: "tiles-head", key: "back" },
      this.actions.select && h("button", { class: "tool", key: "back", onclick: () => this.actions.select(null) }, "‹ ", t("All workers")),
      one && h("p", { class: "quiet", role: "status" }, sentenceOf(one)));
  }

  field() {
    const { store } = this;
    this.all = standings(store);
    this.map = new Map(this.all.map((each) => [each.name, each]));
    this.layout = this.size && tilesLayout({ ...this.size, zones: groupsOf(store, this.by) });
    return [
      h("div", { class: "tiles-head", key: "head" }, this.members(), this.grouping(), this.search(), this.queue()),
      h("div", {
        class: "tiles-field", key: "field", ref: (field) => this.watch(field),
        role: "group", "aria-label": t("Workers. Use the arrow keys to move between them."),
        onpointermove: (event) => this.point(event), onpointerleave: () => this.leave(), onclick: (event) => this.open(event),
      },
        h("canvas", { key: "canvas", "aria-hidden": true, ref: (canvas) => this.hold(canvas) }),
        this.layout?.zones.map((zone) => this.heading(zone)),
        this.layout && this.cursor()),
      legend(store, this.all),
    ];
  }

  /** The control plane is not among the tiles: its machines stand above them. */
  members() {
    const { store } = this;
    const machines = store.table("machine");
    const rows = Object.entries(store.table("member"));
    return rows.map(([name, member]) => {
      const isWell = machines[name]?.power === "on" && member.role !== "down";
      return h("button", {
        class: `tool member ${isWell ? "" : "bad"}`, key: name, "data-kind": "Node", "data-key": name,
        onclick: () => this.actions.select("Node", name) }, h("span", { "aria-hidden": true }, isWell ? "●" : "◇"), name, member.role === "leader" && h("small", null, t("leader")));
    });
  }

  /** Zones fail together, pools are replaced together: either can be seen side by side. */
  grouping() {
    if (poolsOf(this.store).length < 2) return null;
    return h("div", { class: "by", key: "by", role: "group", "aria-label": t("Group workers by") }, KINDS.map((kind) => h("button", {
      key: kind, "aria-pressed": String(kind === this.by), onclick: () => this.group(kind),
    }, kind === "zone" ? t("Zones") : t("Pools"))));
  }

  group(kind) {
    Object.assign(this, { by: kind, at: { zone: 0, index: 0 }, isPointed: false });
    this.painter?.forget();
    invalidate();
  }

  /** A name leads to its tile while it is typed, and into the worker with Enter. */
  search() {
    const isUnknown = this.sought && !this.isPointed;
    return h("form", { key: "search", class: "find", role: "search", onsubmit: (event) => {
      event.preventDefault();
      if (this.sought && this.isPointed) this.enter(true);
    } },
      h("input", {
        type: "search", "aria-label": t("Find a worker by name"), placeholder: t("Find a worker"), spellcheck: false, autocomplete: "off",
        "aria-invalid": isUnknown || undefined, oninput: (event) => this.seek(event.target.value),
      }),
      h("small", { role: "status" }, isUnknown ? t("No matching worker") : ""));
  }

  seek(text) {
    this.sought = text.trim();
    const at = found(groupsOf(this.store, this.by), this.sought);
    Object.assign(this, { at: at ?? this.at, isPointed: Boolean(at) });
    invalidate();
  }

  /** Point at a worker's tile, or at none. */
  pointAt(name) {
    const at = name && found(groupsOf(this.store, this.by), name);
    Object.assign(this, { at: at || this.at, isPointed: Boolean(at) });
  }

  queue() {
    const waiting = waitingPods(this.store);
    return h("button", { class: `tool queue ${waiting ? "warn" : ""}`, key: "queue", onclick: () => this.actions.select("Queue", "pods") },
      waiting ? many("{n} pod waiting", "{n} pods waiting", waiting) : t("No pods waiting"));
  }

  /** Where workers are silent the heading leads to the first of them: a finger hits no tile of a few pixels. */
  heading(zone) {
    const { by, store } = this;
    const unwell = zone.workers.filter((name) => ["lost", "silent"].includes(this.map.get(name).standing));
    const key = `${by}/${zone.name}`;
    const choose = (kind, name) => (event) => {
      event.stopPropagation();
      this.actions.select(kind, name, event.detail === 0);
    };
    return h("h2", { key: `group ${key}`, style: { left: `${zone.x}px`, top: `${zone.y - 24}px`, width: `${zone.w}px` } },
      this.hasGroups && zone.name
        ? h("button", { class: "group", "data-kind": "Group", "data-key": key, "aria-pressed": String(store.selection?.key === key), onclick: choose("Group", key) }, groupWord(by, zone.name), " ›")
        : h("span", null, groupWord(by, zone.name)), " ",
      unwell.length
        ? h("small", { class: "bad" }, h("button", { onclick: choose("Node", unwell[0]) }, t("{n} of {all} workers silent", { n: number(unwell.length), all: number(zone.workers.length) }), " ›"))
        : h("small", null, many("{n} worker", "{n} workers", zone.workers.length)));
  }

  /** The button over the tile that is pointed at, or that the keys came to. */
  cursor() {
    const zone = this.layout.zones[this.at.zone] ?? this.layout.zones[0];
    const index = Math.min(this.at.index, zone.workers.length - 1);
    const one = this.map.get(zone.workers[index]);
    if (!one) return null;
    const { x, y, w, h: tall } = placeAt(this.layout, zone, index);
    const said = sentenceOf(one);
    const isLow = y > this.size.height - 70;
    const side = { left: `${Math.max(4, Math.min(x, this.size.width - SAID_WIDTH - 4))}px` };
    return [
      // Under a key of its own it is another button: a reader of the screen hears where the keys came to.
      h("button", {
        key: `at ${one.name}`, class: `tiles-at ${this.isPointed ? "pointed" : ""}`, "aria-label": said, "data-kind": "Node", "data-key": one.name,
        style: { left: `${x - 2}px`, top: `${y - 2}px`, width: `${w + 4}px`, height: `${tall + 4}px` },
        onkeydown: (event) => this.move(event),
        ref: (button) => button && this.receive(button),
      }),
      h("p", { key: "said", class: "tiles-said", "aria-hidden": true, style: isLow
        ? { ...side, bottom: `${this.size.height - y + 6}px` } : { ...side, top: `${y + tall + 6}px` } }, said),
    ];
  }

  receive(button) {
    if (!this.hasToFocus) return;
    this.hasToFocus = false;
    button.focus({ preventScroll: true });
  }

  move(event) {
    const next = neighbour(this.layout, this.at, event.key);
    if (!next) return;
    event.preventDefault();
    event.stopPropagation();
    Object.assign(this, { at: next, isPointed: false, hasToFocus: true });
    invalidate();
  }

  find({ clientX, clientY }) {
    const box = this.canvas.getBoundingClientRect();
    return this.layout && tileAt(this.layout, clientX - box.left, clientY - box.top);
  }

  point(event) {
    const place = this.find(event);
    const isSame = place && this.isPointed && place.zone === this.at.zone && place.index === this.at.index;
    if (isSame || (!place && !this.isPointed)) return;
    Object.assign(this, { at: place ?? this.at, isPointed: Boolean(place), sought: "" });
    invalidate();
  }

  leave() {
    this.isPointed = false;
    invalidate();
  }

  open(event) {
    // A key's click has no place.
    const byKey = event.detail === 0;
    const place = byKey ? this.at : this.find(event);
    if (!place) return;
    this.at = place;
    this.enter(byKey);
  }

  /** Look into the worker that was come to. */
  enter(byKey) {
    this.sought = "";
    this.actions.select("Node", this.layout.zones[this.at.zone].workers[this.at.index], byKey);
  }

  watch(field) {
    if (!field || field === this.watched) return;
    this.watched = field;
    this.sizes?.disconnect();
    this.sizes = new ResizeObserver(([{ contentRect: { width, height } }]) => {
      this.size = { width, height, ratio: Math.min(2, devicePixelRatio || 1) };
      invalidate();
    });
    this.sizes.observe(field);
  }

  hold(canvas) {
    if (!canvas || canvas === this.canvas) return;
    this.canvas = canvas;
    this.painter = new Painter(canvas);
  }

  paint() {
    if (!this.layout || !this.painter) return;
    const theme = ink("ok");
    if (theme !== this.theme) this.painter.forget();
    const seen = [theme, this.by, this.size, this.all, this.painter];
    if (seen.every((each, i) => each === this.painted?.[i])) return;
    Object.assign(this, { theme, painted: seen });
    const most = this.all.reduce((sum, { letters }) => Math.max(sum, letters.length), 1);
    const tiles = this.layout.zones.flatMap((zone) => zone.workers.map((name, i) => ({ ...this.map.get(name), at: placeAt(this.layout, zone, i) })));
    this.painter.paint(this.size, roomFor(most), tiles);
  }
}
