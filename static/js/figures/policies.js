// The `policies` figure: namespaces as areas, a workload's connections, and where NetworkPolicies stop them.
//
// Cards have fixed places in three columns and three rows, so that the lines between them never cross.

import { h } from "preact";
import { Wire } from "../cluster/wire.tsx";
import { commas, sentence } from "../inspect/sentence.js";
import { healthOf } from "../state/demand.js";
import { podBlock } from "./objects.tsx";
import { kindLabel, named, state, thing } from "./parts.tsx";
import { t } from "../words.js";
import "../../css/figures/policies.css";

export const topics = ["policies"];

/** The top of each row of cards, and a card's height, in em. */
const ROWS = [1.6, 7.5, 13.2];
const CARD = 2.9;
const COLUMNS = [16, 50, 84];
/** How far along a line its mark is. A blocked connection stops at the end that blocks it. */
const MARK_AT = { Egress: 0.3, Ingress: 0.72, other: 0.5 };
const MARKS = { open: "✓", blocked: "✕", unresolved: "?", unknown: "?" };

const option = (words, name) => words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);

export function draw(view, name, ...words) {
  const rows = view.store.table("policies");
  const center = `default/${name}`;
  if (!rows[center]) return null;
  const [visitor, target] = [option(words, "from"), option(words, "to") && `default/${option(words, "to")}`];
  const callees = rows[center].calls.filter((key) => key !== center).sort().slice(0, COLUMNS.length);
  // From the last column, the visitor's line passes no other card.
  callees.sort((a, b) => Number(a === target) - Number(b === target));
  const callers = Object.values(rows).filter((row) => row.type === "app" && row.pod === `${row.ns}/${option(words, "callers")}`);
  const isHidden = words.includes("later") && !view.explains;
  const hasDns = words.includes("dns") && !isHidden;
  const places = Object.fromEntries([
    ["ingress", [0, 0]], [hasDns && "dns", [1, 0]], [visitor, [2, 0]], [center, [1, 1]], ...callees.map((key, i) => [key, [i, 2]]),
  ].filter(([key]) => rows[key]));
  const called = option(words, "callers") ? [center, target] : [target];
  const isListed = ({ apps, allows }) => (target ? called.some((key) => apps.includes(key)) && allows.Ingress : apps.includes(center));
  const all = Object.values(rows).filter((row) => row.type === "policy").sort((a, b) => a.order - b.order);
  const [policies, others] = [all.filter(isListed), all.filter((row) => !isListed(row))];
  const lines = [["ingress", center], [center, "dns"], [visitor, target], ...callees.map((key) => [center, key])]
    .filter((ends) => ends.every((key) => places[key]))
    .map(([from, to]) => {
      const side = rows[from].blocked[to];
      const lacksAddress = from === center && to !== "dns" && rows[from].blocked.dns;
      const status = from === visitor && isHidden ? "unknown" : side ? "blocked" : lacksAddress ? "unresolved" : "open";
      const outcome = status === "unresolved" && !hasDns ? t("doesn’t arrive") : meaning(status);
      return { status, outcome, side: status === "blocked" && side, ...endsOf(places[from], places[to]), text: describe(view, rows[from], rows[to], outcome) };
    });
  return h("div", { class: "narrow network" },
    h("div", { class: "map", style: `height:${ROWS[2] + CARD + 0.5}em` },
      Object.entries(places).filter(([key, [, row]]) => row === 0 || key === center).map(([key, place]) => area(view, rows[key].ns, place)),
      h("svg", { "aria-hidden": true }, arrowheads(), lines.map(line)),
      Object.entries(places).map(([key, place]) => app(view, key, rows[key], place, all.some(({ apps }) => apps.includes(key)))),
      lines.map(mark)),
    legend(lines),
    callers.length ? attempts(callers, [center, target].filter((key) => rows[key])) : policyList(view, policies),
    others.length > 0 && h("small", { class: "centered" }, t("Other policies: {names}", { names: others.map(({ key }) => key.split("/")[1]).join(", ") })));
}

function attempts(callers, targets) {
  return h("div", { class: "card attempts" }, callers.flatMap(({ pod, blocked }) => targets.map((key) => [
    h("code", null, pod), h(Wire, { state: blocked[key] ? "broken" : "flowing" }), h("b", null, key.split("/")[1]),
    blocked[key] ? h("small", null, meaning("blocked")) : state("warn", meaning("open")),
  ])));
}

/** Return where a line leaves one card and meets another. Slanted lines keep apart at the middle card. */
function endsOf(from, to) {
  const point = ([column, row], [otherColumn, otherRow]) => ({
    x: COLUMNS[column] + Math.sign(otherColumn - column) * (row === 1 ? 11 : 2),
    y: ROWS[row] + (otherRow > row ? CARD + 0.15 : -0.15),
  });
  return { a: point(from, to), b: point(to, from) };
}

function along({ a, b, side }) {
  const length = Math.abs(b.y - a.y);
  // On a long line, a mark is as close to its card as on a short one.
  const part = MARK_AT[side || "other"];
  const shrink = side ? Math.min(1, (ROWS[1] - ROWS[0] - CARD) / length) : 1;
  const share = part > 0.5 ? 1 - (1 - part) * shrink : part * shrink;
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

const arrowheads = () => h("defs", null, ["open", "unresolved", "unknown"].map((status) =>
  h("marker", { id: `policies-${status}`, class: status, viewBox: "0 0 6 6", refX: 5, refY: 3, markerWidth: 3.6, markerHeight: 3.6, orient: "auto" }, h("path", { d: "M0 0l6 3-6 3z" }))));

function line(each) {
  const { a, b, status } = each;
  if (status !== "blocked") return segment(a, b, status, `url(#policies-${status})`);
  return [segment(a, along(each), status), segment(along(each), b, "unknown")];
}

const segment = (a, b, status, head) => h("line", { class: status, x1: `${a.x}%`, y1: `${a.y}em`, x2: `${b.x}%`, y2: `${b.y}em`, "marker-end": head });

function mark(each) {
  const { x, y } = along(each);
  return h("span", { class: `mark ${each.status}`, style: `left:${x}%;top:${y}em`, role: "img", "aria-label": each.text, title: each.text }, MARKS[each.status]);
}

const meaning = (status) => ({ open: t("gets through"), blocked: t("blocked by a policy"), unresolved: t("can’t look up the address"), unknown: t("not tried yet") })[status];

const describe = (view, from, to, outcome) => `${[from, to].map(({ pod }) => view.store.table("pod")[pod]?.app).join(" → ")}: ${outcome}`;

const legend = (lines) => h("div", { class: "centered", "aria-hidden": true }, Object.keys(MARKS).flatMap((status) => lines.find((each) => each.status === status) ?? [])
  .map(({ status, outcome }) => h("small", null, h("b", { class: status }, MARKS[status]), " ", outcome)));

function area(view, namespace, [column, row]) {
  const style = row === 0 ? `left:${COLUMNS[column] - 16}%;width:32%;top:0;height:${ROWS[0] + CARD + 0.45}em` : `inset:${ROWS[1] - 0.9}em 0 0`;
  return named(view, [`namespace/${namespace}`], { key: `area ${row} ${column}`, class: `tag neutral area ${row ? "home" : ""}`, style },
    row > 0 && kindLabel("Namespace"), h("code", null, namespace));
}

function app(view, key, row, [column, level], isIsolated) {
  const pod = view.store.table("pod")[row.pod];
  const name = key.split("/")[1];
  const props = {
    key, names: [name ? `pod/${name}` : key], class: `app ${isIsolated ? "isolated" : ""}`,
    style: { left: `${COLUMNS[column]}%`, top: `${ROWS[level]}em`, height: `${CARD}em` },
  };
  if (key === "ingress") return thing(view, "Pod", row.pod, { ...props, class: `card ingress ${props.class}` }, h("b", null, t("Ingress controller")), customerHealth(view));
  return pod && podBlock(view, row.pod, { ...props, size: "card", name: name ?? "DNS", detail: name && pod.labels.app ? `app=${pod.labels.app}` : null });
}

function customerHealth({ store }) {
  const routes = Object.values(store.table("route"));
  const total = (rateOf) => routes.reduce((sum, route) => sum + rateOf(route), 0) / 1000;
  const { level, text } = healthOf({ rps: total(({ rps }) => rps), errors: total(({ rps, ok, slow }) => rps - ok - slow), slow: total(({ slow }) => slow) });
  return state(level, text);
}

function policyList(view, policies) {
  return named(view, ["policies"], { class: "policy-list" }, policies.map(({ key, selector, allows }) =>
    thing(view, "NetworkPolicy", key, { class: "card tinted policy" },
      h("span", { class: "title" }, kindLabel("NetworkPolicy"), h("b", null, key.split("/")[1])),
      Object.entries(allows).map(([direction, peers]) => h("span", null, ruleText(direction, selector, peers, key.split("/")[0]))))));
}

function ruleText(direction, selector, peers, namespace) {
  // A caller's label only counts in the policy's own namespace.
  const placed = peers.map((peer) => (direction === "Ingress" && peer.type === "namespace" ? { ...peer, type: "namespaces", namespaces: namespace } : peer));
  const params = { pods: selector ? h("code", null, selector) : t("every pod"), peers: peers.length ? commas(placed.map(peerText)) : t("nobody") };
  return sentence(direction === "Ingress" ? t("{pods} accepts calls from: {peers}") : t("{pods} can call: {peers}"), params);
}

function peerText({ type, pods, namespaces, ports }) {
  const who = pods ? h("code", null, pods) : type === "anyone" ? t("anyone") : t("every pod");
  const where = namespaces ? t("{pods} in `{namespace}`") : t("{pods} in any namespace");
  return [type === "namespaces" ? sentence(where, { pods: who, namespace: namespaces }) : who, ports && ` (${ports})`];
}
