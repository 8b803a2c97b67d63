// The `control-plane` figure: the control plane's nodes, their votes, and whether it accepts changes.

import { h } from "preact";
import { quorumOf } from "../state/quorum.js";
import { nodeCard, podBlock, sparePlace } from "../views/figures/objects.tsx";
import { icon, named, podsOf, state, thing } from "../views/figures/parts.tsx";
import { t } from "../words.js";
import { paths, service } from "./control-plane-paths.tsx";
import { ballotOf, buildingsOf, changeOf, connectedVoters, nodesOf, sitesOf } from "./control-plane-state.js";
import { changeCard, sizes, tally } from "./control-plane-votes.js";
import "../../css/figures/control-plane.css";

const OPTIONS = ["small", "paths", "api", "kubelets", "taints", "count", "votes", "election", "buildings", "sites", "sizes"];
const ICONS = {
  power: "M12 5v7M8 7.5a6 6 0 1 0 8 0",
  server: "M6 6.5h12v4.5H6zM6 13h12v4.5H6zM8.5 8.75h.1M8.5 15.25h.1",
  yes: "M6.5 12.5l4 4 7-8.5",
  leader: "M6.5 17L5 8.5l4 3L12 6l3 5.5 4-3-1.5 8.5z",
};

export function draw(view, ...words) {
  const options = Object.fromEntries(OPTIONS.map((option) => [option, words.includes(option)]));
  const nodes = words.filter((word) => /^cp-\d+$/.test(word));
  const apps = words.filter((word) => !OPTIONS.includes(word) && !nodes.includes(word));
  if (options.paths) return paths(view, apps, smallPlane(view, options), options.kubelets);
  const plane = options.small ? smallPlane : options.buildings ? buildings : options.sites ? sites : largePlane;
  return [plane(view, options, nodes.filter((name) => !view.store.table("machine")[name])), options.sizes && sizes(view), apps.map((app) => appCard(view, app))];
}

/** Draw an app's traffic and its pods. */
const appCard = (view, app) =>
  h("div", { class: "card app-card", key: app }, service(view, app),
    h("div", { class: "worker-list small" }, h("div", { class: "slots" }, podsOf(view, [app]).map((key) => podBlock(view, key, { size: "compact" })))));

/** Draw whether some nodes accept changes. A figure that shows the leader also shows that changes wait for one. */
function status(store, names, showsLeader) {
  if (names.every((name) => store.table("machine")[name].power === "off")) return state("bad", t("powered off"));
  if (!accepts(store, names)) return state("bad", t("Can’t accept changes"));
  const hasLeader = connectedVoters(store, names).includes(store.table("office").etcd?.holder);
  return showsLeader && !hasLeader ? state("warn", t("No leader yet")) : state("ok", t("Accepting changes"));
}

function accepts(store, names) {
  const { has, quorum } = quorumOf(store);
  return has && connectedVoters(store, names).length >= quorum;
}

const heading = (view, detail) => thing(view, "Cluster", "", { class: "spread", names: [] }, h("b", null, t("Control plane")), detail);

function planeCard(view, size, showsLeader, ...content) {
  const names = nodesOf(view.store);
  return named(view, ["control-plane"], { class: `card tinted plane ${size} ${accepts(view.store, names) ? "" : "bad"}` },
    heading(view, status(view.store, names, showsLeader)), content);
}

const powerWord = ({ power }) => ({ on: "", booting: t("Booting") })[power] ?? t("Off");

function apiServer(view) {
  const machines = nodesOf(view.store).map((name) => view.store.table("machine")[name]);
  const isRunning = machines.some(({ power, stopped }) => power === "on" && !stopped.includes("kube-apiserver"));
  return named(view, ["api-server"], { class: "tag spread" },
    h("b", null, t("API server")), isRunning ? state("ok", t("running")) : state("bad", t("stopped")));
}

function smallPlane(view, options) {
  return planeCard(view, "slim spread", false, options.api && apiServer(view), h("div", { class: "cp-nodes" }, nodesOf(view.store).map((name) => smallNode(view, name))));
}

function smallNode(view, name) {
  const word = powerWord(view.store.table("machine")[name]);
  return nodeCard(view, name, { real: word && { level: "bad", text: word }, recorded: null });
}

function largePlane(view, options, missing) {
  const { store } = view;
  const names = nodesOf(store);
  const change = options.votes ? changeOf(store) : null;
  const votersFor = (candidate) => names.filter((name) => ballotOf(store, name) === candidate);
  return planeCard(view, "large", options.election,
    options.votes && changeCard(change, t("Change")),
    options.taints
      ? h("div", { class: "cp-nodes worker-list small" }, names.map((name) => host(view, name)))
      : h("div", { class: "cp-nodes" }, names.map((name) => member(view, name, options, change)), missing.map((name) => sparePlace(view, name))),
    options.election && names.map((name) => tally(view, t("Votes for {name}", { name }), votersFor(name), true)),
    (options.count || options.votes) && (change?.voters.length
      ? tally(view, t("Votes for this change"), change.voters.filter((name) => store.table("member")[name]?.votes))
      : tally(view, t("Nodes that can vote"), connectedVoters(store, names))));
}

function buildings(view, options) {
  const { store } = view;
  const { sides, isCut } = buildingsOf(store);
  const [first, second] = sides.map((names, side) =>
    h("div", { class: `card tinted plane building ${accepts(store, names) ? "" : "bad"}` },
      h("div", { class: "spread" }, h("b", null, t("Building {name}", { name: "AB"[side] })), status(store, names, true)),
      h("div", { class: "cp-nodes" }, names.map((name) => member(view, name, options))),
      tally(view, t("Connected nodes"), connectedVoters(store, names))));
  const cable = h("div", { class: `cable ${isCut ? "cut" : ""}` }, h("small", null, t("Cable")), h("i", null, isCut && "✕"), isCut && state("bad", t("cut")));
  return named(view, ["control-plane"], { class: "campus" }, heading(view), first, second && [cable, second]);
}

/** While the nodes can be moved, the drag control's places are the buildings. */
function sites(view) {
  const { store } = view;
  const [[, unplaced], ...placed] = sitesOf(store);
  const control = view.actions?.dragControl?.();
  const apart = control ? nodesOf(store).filter((name) => store.table("machine")[name].power !== "on") : unplaced;
  return planeCard(view, "large", false,
    h("div", { class: "sites" }, control ?? h("div", null, placed.map(([site, names]) =>
      h("div", { "data-place": site }, h("small", null, t("Building {name}", { name: site.toUpperCase() })), names.map((name) => smallNode(view, name)))))),
    apart.length > 0 && h("div", { class: "centered" }, apart.map((name) => smallNode(view, name))),
    tally(view, t("Nodes that can vote"), connectedVoters(store, nodesOf(store))));
}

/** Return a node's icon and the lines below its name. */
function describe({ store, now }, name, options, change) {
  const word = powerWord(store.table("machine")[name]);
  const row = store.table("member")[name];
  if (word) return ["power", word];
  if (!row?.votes) return ["server", t("Joining")];
  if (change?.voters.includes(name)) return ["yes", t("Voted yes")];
  if (!options.election && !options.buildings) return ["server", t("On")];
  const symbol = row.role === "leader" ? "leader" : "server";
  const role = row.role === "leader" ? t("Leader") : row.leader ? t("Follows {name}", { name: row.leader }) : t("No leader");
  if (!options.election) return [symbol, role];
  const ballot = ballotOf(store, name);
  const waitMs = row.timer && !row.leader && row.timer.from + row.timer.timeout - now;
  return [symbol, waitMs > 0 && !options.buildings ? t("Retries in {n} s", { n: (waitMs / 1000).toFixed(1) }) : role,
    ballot === name ? t("Voted for itself") : ballot ? t("Voted for {name}", { name: ballot }) : "\u00a0"];
}

function member(view, name, options, change) {
  const [symbol, ...lines] = describe(view, name, options, change);
  const look = symbol === "power" ? "off" : "ok";
  const power = view.actions?.powerButton?.(name) || icon(ICONS[symbol], 24);
  return nodeCard(view, name, { class: `cp-node is-${symbol}`, look, power, real: null, recorded: null },
    lines.map((line) => h("small", null, line)), options.votes && h("small", { class: "database" }, "etcd"));
}

/** Draw a control plane node as a place where pods could run. */
function host(view, name) {
  const { taints = [], allocatable_cpu: cpu = 0, requested_cpu: requested = 0 } = view.store.table("node")[name] ?? {};
  const pods = podsOf(view).filter((key) => view.store.table("pod")[key].node === name);
  return nodeCard(view, name, { recorded: null },
    h("small", null, t("{n} cores free", { n: ((cpu - requested) / 1000).toFixed(1) })),
    taints.length ? state("warn", `⊘ ${t("Taint")}`, "taint") : state("ok", t("No taint"), "taint"),
    h("div", { class: "slots" }, pods.map((key) => podBlock(view, key, { size: "compact" }))));
}
