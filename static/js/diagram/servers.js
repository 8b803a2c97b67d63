// Servers without an orchestrator: machines, and to scale what takes their memory. A virtual machine is a
// machine in a machine, hatched where its own system sits; a container stands on the system of its server.
//
// As the picture of a cluster it is a function of what is known: drawServers(svg, state, at, view).

import { h, render } from "preact";
import { many, number, span, t } from "../words.js";
import { users } from "./calmtraffic.js";
import { rounded } from "./layout.js";
import { chosen, circle, colour, cross, dotted, fit, path, rect, ring, text, widthOf } from "./pen.js";
import { COLOUR, DASH } from "./phases.js";
import { glyph } from "./pods.js";
import { serverLayout } from "./serverlayout.js";
import { comet, ratesOf } from "./traffic.js";

const GIB = 2 ** 30;
const FAILS = 0.5;
/** From this share on there is hardly room for anything. */
const FULL = 0.95;
/** So many letters and the dots of a name that is cut say nothing yet. */
const SHORTEST = 5;

/** Return the look of a container: of what is so, where its engine cannot know it. */
export function lookOfContainer({ state, alive, serves, exit_code: code }) {
  if (state === "running" && !alive) return "ghost";
  if (state === "exited") return code ? "bad" : "done";
  if (state === "restarting") return "bad";
  if (state === "created" || state === "paused") return "pend";
  return serves ? "ok" : "start";
}

/** Return the word for a look, as docker and people say it. */
export function stateWord({ state, alive, exit_code: code }) {
  if (state === "running" && !alive) return t("server is off");
  return state === "exited" ? `${state} (${code})` : state;
}

/** Return what takes memory on a server, and what only lies on its disk. */
export function tenantsOf(state, name) {
  const virtual = Object.entries(state.table("vm")).filter(([, each]) => each.host === name && each.state !== "off")
    .map(([key, each]) => ({ ...each, key, isVirtual: true }));
  const containers = Object.entries(state.table("container")).filter(([, each]) => each.server === name)
    .map(([key, each]) => ({ ...each, key, memory: each.takes }));
  return { things: [...virtual, ...containers.filter((each) => each.memory)], ended: containers.filter((each) => !each.memory) };
}

/**
 * Make an SVG group show servers at an instant, and return where everything stands.
 * @param {SVGGElement} svg
 * @param {import("./calm.js").View} view
 */
export function drawServers(svg, state, now, view) {
  const tenants = Object.fromEntries(Object.keys(state.table("server")).sort().map((name) => [name, tenantsOf(state, name)]));
  const servers = Object.entries(tenants).map(([name, { things }]) => {
    const { memory, system } = state.table("server")[name];
    return { name, memory, system, things };
  });
  const places = serverLayout({ ...view, hasUsers: view.shows.includes("users"), servers });
  const lit = new Set(view.light);
  const isLit = (each) => lit.has(each.key) || lit.has(`pod/${each.name}`) || lit.has(`pod/${each.app}`);
  const holds = (name) => tenants[name]?.things.some(isLit);
  const draws = { state, now, view, places, tenants, lit, isLit, holds, aside: (name) => (lit.size && !lit.has(name) && !holds(name) ? "aside" : "") };
  render([
    view.shows.includes("users") && h("g", { key: "users", class: draws.aside("users") }, requests(draws)),
    Object.keys(tenants).map((name) => server(draws, name)),
  ], svg);
  return places;
}

function server(draws, name) {
  const { state, view, places, tenants: { [name]: tenants }, lit } = draws;
  const place = places.workers[name];
  const machine = state.table("machine")[name];
  const isOff = machine.power === "off";
  const isChosen = view.selection?.kind === "Machine" && view.selection.key === name;
  const { said, ink } = statusOf(state.table("server")[name], machine, places.isNarrow);
  // Where one thing on a server is lit, the others step back.
  const things = tenants.things.map((each) => h("g", { key: each.key, class: `arriving ${draws.holds(name) && !draws.isLit(each) ? "aside" : ""}` },
    (each.isVirtual ? virtual : container)(draws, each, inset(place.things[each.key]))));
  return h("g", { key: `server ${name}`, class: draws.aside(name) },
    h("g", chosen(view.actions, "Machine", name, [name, said, counted(tenants.things)].filter(Boolean).join(", "), { class: "worker" }),
      rect(place, { rx: place.radius, fill: colour("surface"), "fill-opacity": isOff ? 0.6 : 1, "stroke-dasharray": isOff ? "7 5" : null,
        stroke: colour(isChosen ? "text" : isOff ? "gone" : machine.cut ? "bad" : "line2"), "stroke-width": isChosen || isOff ? 1.6 : 1 }),
      head(place, places.isNarrow, name, counted(tenants.things), said, ink, machine),
      !isOff && free(place, places.isNarrow, state.table("server")[name]),
      system(place, isOff)),
    lit.has(name) && ring(place, place.radius, places.isNarrow ? 3 : 7),
    things,
    shelf(draws, place, tenants.ended, name));
}

export const gibibytes = (bytes) => (Math.round((bytes / GIB) * 10) / 10).toLocaleString();

/** Say of a server what is not as it should be, or else how much of its memory is taken. */
function statusOf(row, machine, isNarrow) {
  if (machine.power === "off") return { said: t("powered off"), ink: "text" };
  if (machine.power === "booting") return { said: t("starting"), ink: "muted" };
  if (machine.cut) return { said: t("network cut"), ink: "bad" };
  const used = row.memory - row.free;
  const amounts = { used: gibibytes(used), all: gibibytes(row.memory) };
  return { said: isNarrow ? t("{used} of {all} GiB", amounts) : t("{used} of {all} GiB memory", amounts), ink: used / row.memory > FULL ? "warn-text" : "text2" };
}

export function counted(things) {
  const machines = things.filter((each) => each.isVirtual).length;
  const containers = things.length - machines;
  return [
    machines && many("{n} virtual machine", "{n} virtual machines", machines),
    containers && many("{n} container", "{n} containers", containers),
  ].filter(Boolean).join(", ");
}

function head(place, isNarrow, name, count, said, ink, machine) {
  const size = isNarrow ? 13 : 16.5;
  const [x, y] = [place.x + place.pad + (isNarrow ? 5 : 4), place.y + (isNarrow ? 16 : 29)];
  const right = place.x + place.w - place.pad;
  const sign = machine.power === "booting" ? glyph(x, y, "start") : circle(x, y, isNarrow ? 4 : 5, machine.power === "off" ? dotted() : { fill: colour(machine.cut ? "bad" : "ok") });
  const after = x + (isNarrow ? 9 : 14);
  const small = isNarrow ? 11 : 14;
  // On a phone the numbers stand below the name.
  if (isNarrow) {
    return [sign, text(after, y + 4.6, name, { size, weight: 650 }),
      text(right, y + 4.2, said, { size: small, weight: 600, anchor: "end", fill: colour(ink) }),
      text(x - 4, y + 19, fit(count, place.w - 2 * place.pad, small, { weight: 500 }), { size: small, fill: colour("text2") })];
  }
  const from = after + widthOf(name, size, { weight: 650 }) + 10;
  const to = right - widthOf(said, small, { weight: 650 }) - 10;
  return [
    sign, text(after, y + 6, name, { size, weight: 650 }),
    text(right, y + 5.4, said, { size: small, weight: 650, anchor: "end", fill: colour(ink) }),
    widthOf(count, small) <= to - from && text(from, y + 5.4, count, { size: small, fill: colour("text2") }),
  ];
}

/** What nobody takes is empty, and says how much it is. */
function free({ free: box }, isNarrow, row) {
  const size = isNarrow ? 11 : 15;
  return box.h > 3 * size && text(box.x + box.w / 2, box.y + box.h / 2 + size / 3, t("{n} GiB free", { n: gibibytes(row.free) }), {
    size, weight: 550, anchor: "middle", fill: colour("muted") });
}

function system({ system: box }, isOff) {
  const words = [t("the server’s operating system"), t("operating system"), ""];
  const size = Math.min(13, box.h * 0.72);
  return [
    rect(inset(box, 1), { rx: Math.min(8, box.h / 3), fill: colour("gone-soft"), stroke: colour("line2"), opacity: isOff ? 0.5 : 1 }),
    size >= 11 && text(box.x + 12, box.y + box.h / 2 + size * 0.36, words.find((each) => widthOf(each, size) <= box.w - 20), { size, weight: 600, fill: colour("text2") }),
  ];
}

/** Things stand side by side; the line between them belongs to neither. */
const inset = ({ x, y, w, h: tall }, by = 2) => ({ x: x + by, y: y + by, w: Math.max(1, w - 2 * by), h: Math.max(1, tall - 2 * by) });

/** A machine in a machine: its own system takes its part of the memory, and the program the rest. */
function virtual({ state, now, view, isLit }, each, box) {
  const { since, power } = state.table("machine")[each.key];
  const isOn = power === "on";
  const program = packedProgram(box, each);
  const words = isOn
    ? [t("own operating system"), t("own OS"), t("OS")]
    : [now - since >= 1_000 && t("starting for {span}", { span: span(now - since) }), t("starting")].filter(Boolean);
  const size = Math.min(13, Math.max(11, box.w / 14));
  const word = words.find((one) => widthOf(one, size) <= box.w - 32);
  return [
    h("g", chosen(view.actions, "Machine", each.key, [each.key, each.app, word].filter(Boolean).join(", "), { class: "worker" }),
      rect(box, { rx: Math.min(13, box.w / 12), fill: colour("surface"), stroke: colour(view.selection?.key === each.key ? "text" : "line2"), "stroke-width": 1.3 }),
      rect(box, { rx: Math.min(13, box.w / 12), fill: "url(#own-system)" }),
      isOn ? circle(box.x + 15, box.y + 15, 4, { fill: colour("ok") }) : glyph(box.x + 15, box.y + 15, "start", 0.9),
      word && text(box.x + 26, box.y + 19.4, word, { size, weight: 600, fill: colour("text2") })),
    isLit(each) && ring(box, 12, 3),
    isOn && installed(program, each),
  ];
}

/** A program on a machine of its own: no container, so it has no frame. */
function installed(box, { serves, app }) {
  const size = Math.min(15.5, Math.max(11, box.w / 6));
  const name = fit(app, box.w - 12, size, { weight: 650 });
  // Two letters of a name say less than the sign that its containers have there.
  const hasName = box.h >= 24 && (name === app || name.length > SHORTEST);
  const look = serves ? "ok" : "start";
  const [x, y] = hasName ? [box.x + 14, box.y + 14] : [box.x + box.w / 2, box.y + box.h / 2];
  return [
    rect(box, { rx: 3, fill: colour("surface") }),
    rect(box, { rx: 3, fill: colour(`${COLOUR[look]}-soft`) }),
    !(serves && hasName) && glyph(x, y, look),
    hasName && text(box.x + 8, box.y + box.h - Math.min(13, box.h * 0.16), name, { size, weight: 650 }),
  ];
}

/** Return the place of the program within its virtual machine: as large as a container of it is. */
function packedProgram(box, each) {
  const share = Math.sqrt(each.program / each.memory);
  const [w, tall] = [Math.min(box.w * share, box.w - 8), Math.min(box.h * share, box.h - 8)];
  return { x: box.x + box.w - w - 4, y: box.y + box.h - tall - 4, w, h: tall };
}

function container({ view, isLit }, each, box) {
  const look = lookOfContainer(each);
  const name = view.names.includes("all") ? each.name : each.app;
  const isChosen = view.selection?.kind === "Container" && view.selection.key === each.key;
  return [
    h("g", chosen(view.actions, "Container", each.key, [each.name, each.image, stateWord(each)].join(", "), { class: `pod ${look}` }),
      tile(box, look, name)),
    (isChosen || isLit(each)) && ring(box, Math.min(12, box.w / 5), 3),
  ];
}

/** A program that runs: the tile that becomes a pod in later lessons. */
function tile(box, look, name) {
  const ink = colour(COLOUR[look]);
  const radius = Math.min(12, Math.min(box.w, box.h) * 0.2);
  const size = Math.min(15.5, Math.max(11, box.w / 6));
  const hasName = box.h >= 34 && box.w >= 30;
  // A name stands below its sign.
  const sign = Math.min(1.3, box.w / 18, box.h / (hasName ? 34 : 18));
  const [x, y] = hasName ? [box.x + 8 + 6 * sign, box.y + 7 + 6 * sign] : [box.x + box.w / 2, box.y + box.h / 2];
  return [
    rect(box, { rx: radius, fill: colour("surface") }),
    rect(box, { rx: radius, fill: colour(`${COLOUR[look]}-soft`), stroke: ink, "stroke-width": 1.6, "stroke-dasharray": DASH[look] }),
    box.w > 12 && glyph(x, y, look, sign),
    hasName && text(box.x + Math.min(10, box.w * 0.1), box.y + box.h - Math.min(13, box.h * 0.16), fit(name, box.w - Math.min(14, box.w * 0.16), size, { weight: 650 }), { size, weight: 650 }),
  ];
}

/** What has ended takes no memory, only room on the disk: it lies on the shelf over the memory. */
function shelf({ state, view, places }, { shelf: box }, ended, name) {
  const size = places.isNarrow ? 11 : 12.5;
  const { said, isAll } = labels(ended, box.w, size);
  let x = box.x;
  const shown = ended.slice(0, said.length).map((each, i) => {
    const look = lookOfContainer(each);
    const tag = { x, y: box.y, w: widthOf(said[i], size) + TAG_SIDES, h: box.h - (places.isNarrow ? 2 : 6) };
    x += tag.w + TAG_GAP;
    return h("g", { key: each.key, ...chosen(view.actions, "Container", each.key, `${each.name} · ${stateWord(each)}`, { class: `pod ${look}` }) },
      rect(tag, { rx: 7, fill: colour("surface"), stroke: colour(COLOUR[look]), "stroke-dasharray": "3 3" }),
      glyph(tag.x + 11, tag.y + tag.h / 2, look, 0.85), text(tag.x + 20, tag.y + tag.h / 2 + size * 0.36, said[i], { size, fill: colour("text2") }));
  });
  if (!isAll) shown.push(text(x, box.y + box.h / 2 + 1, `+${ended.length - said.length}`, { key: "more", size, fill: colour("text2") }));
  if (!ended.length && view.shows.includes("disk")) {
    const images = Object.values(state.table("image")).filter((each) => each.server === name).length;
    const words = `${many("{n} image", "{n} images", images)}, ${number(state.table("server")[name].disk / 1e6)} MB`;
    return text(box.x + 4, box.y + box.h / 2 + 1, words, { key: "disk", size, fill: colour("muted") });
  }
  return shown;
}

const [TAG_SIDES, TAG_GAP, MORE] = [26, 6, 24];

/** Return what to write on what has ended: how it ended as well if there is room for all, or as many names as fit. */
function labels(ended, room, size) {
  const names = ended.map((each) => each.name);
  const whole = ended.map((each) => `${each.name} · ${stateWord(each)}`);
  const wide = (all) => all.reduce((sum, each) => sum + widthOf(each, size) + TAG_SIDES + TAG_GAP, -TAG_GAP);
  const said = [whole, names].find((all) => wide(all) <= room);
  if (said) return { said, isAll: true };
  let count = names.length - 1;
  while (count > 0 && wide(names.slice(0, count)) > room - MORE) count -= 1;
  return { said: names.slice(0, count), isAll: false };
}

/** Customers, and a line to each server that answers them. */
function requests({ state, places, lit }) {
  const rates = ratesOf(state);
  const sum = Object.values(rates).reduce((all, each) => ({ rps: all.rps + each.rps, errors: all.errors + each.errors }), { rps: 0, errors: 0 });
  const isFailing = sum.errors >= FAILS;
  if (!places.users) {
    const said = isFailing ? t("{n}/s failing", { n: number(sum.errors) }) : t("{n}/s", { n: number(sum.rps) });
    return [
      rect({ x: 8, y: 8, w: places.width - 16, h: 34 }, { rx: 11, fill: colour("surface"), stroke: colour(isFailing ? "bad" : "line2"), "stroke-width": isFailing ? 1.8 : 1 }),
      text(20, 30, t("Customers"), { size: 13, weight: 650 }),
      text(places.width - 20, 30, said, { size: 13, weight: isFailing ? 700 : 500, anchor: "end", fill: colour(isFailing ? "bad" : "text2") }),
    ];
  }
  const answering = new Set(Object.values(rates).flatMap((each) => Object.keys(each.pods)).map((key) => key.split("/")[0]));
  const { x, y, r } = places.users;
  const ink = isFailing ? "bad" : "l-2";
  const line = { stroke: `color-mix(in srgb, var(--${ink}) 74%, var(--stage))`, "stroke-width": 4 };
  const ways = [...answering].filter((name) => places.workers[name]).map((name) => {
    const to = places.workers[name];
    const middle = to.x + to.w / 2;
    return [name, [[x, y - r], [x, places.trunk], [middle, places.trunk], [middle, to.y]]];
  });
  const nowhere = [[x, y - r], [x, places.trunk], [x + r + 26, places.trunk]];
  return [
    h("g", { class: "lines", "stroke-linecap": "round", "stroke-linejoin": "round" },
      ways.map(([name, way]) => [path(rounded(way, 10), { key: `way ${name}`, ...line }), comet(`comet ${name}`, way, ink, 2, false),
        circle(...way.at(-1), 4, { key: `stop ${name}`, fill: colour("surface"), stroke: line.stroke, "stroke-width": 2 })]),
      isFailing && !ways.length && [path(rounded(nowhere, 10), { key: "nowhere", stroke: colour("bad"), "stroke-width": 3.4, "stroke-dasharray": "1 8" }), cross(...nowhere.at(-1))]),
    users({ places, rates, lights: { aside: () => "", isLit: (name) => lit.has(name) } }),
  ];
}
