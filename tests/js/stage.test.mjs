// The stage's layout, wires, flights and caption, which are all pure functions of a lab's tables.

import assert from "node:assert/strict";
import { test } from "node:test";

import { labelBlock } from "../../static/js/views/stage/layout/blocks.ts";
import { bottom, right } from "../../static/js/views/stage/layout/geometry.ts";
import { layOut } from "../../static/js/views/stage/layout/layout.ts";
import { routeWires } from "../../static/js/views/stage/layout/wires.ts";
import { buildScene, naturalResource } from "../../static/js/views/stage/model/build.ts";
import { textAt } from "../../static/js/views/stage/model/scene.ts";
import { buildWorkloads } from "../../static/js/views/stage/model/workloads.ts";
import { planFlights } from "../../static/js/views/stage/motion/flights.ts";
import { Painter } from "../../static/js/views/stage/motion/painter.ts";
import { requestStreams } from "../../static/js/views/stage/motion/streams.ts";
import { setupOfFigures } from "../../static/js/views/stage/presets.ts";
import { WHOLE_LAB } from "../../static/js/views/stage/view.ts";

const GIB = 2 ** 30;
const NOW = 100_000;
const LAPTOP = { width: 790, height: 530 };
const PHONE = { width: 390, height: 365 };
const PROJECTOR = { width: 1280, height: 600 };

const pod = (name, node, fields = {}) => {
  const [app] = name.split("-");
  return {
    name, node, app, ns: "default", workload: `default/Deployment/${app}`, owner: `ReplicaSet/${app}`, services: [`default/${app}`], phase: node ? "Running" : "Pending",
    status: "Running", ready: Boolean(node), unfit: !node, created: 0, deleting: null, cpu: 400, memory: GIB / 4, used_cpu: 0, image: `${app}:1`, labels: { app },
    containers: [], reality: "running", ...fields,
  };
};

/** Build a lab's tables. `cores` has each worker's size, and `dead` names one that lost power ten seconds ago. */
function lab(pods, { cores = [2, 2, 2], dead = "" } = {}) {
  const tables = { machine: {}, node: {}, pod: {}, service: {}, route: {}, workload: {}, settings: { lab: { opened: 0, heartbeat_s: 10, toleration_s: 300 } } };
  tables.member = { "cp-1": { role: "leader", leader: "cp-1", votes: true, term: 1, log: [] } };
  tables.office = { etcd: { holder: "cp-1", writes: true } };
  for (const [name, size] of [["cp-1", 2], ...cores.map((each, i) => [`worker-${i + 1}`, each])]) {
    const requested = (field) => pods.reduce((sum, each) => sum + (each.node === name ? each[field] : 0), 0);
    tables.machine[name] = { role: name === "cp-1" ? "control-plane" : "worker", zone: "a", power: name === dead ? "off" : "on", stopped: [], cpu: size * 1000, memory: 4 * GIB };
    tables.node[name] = {
      ready: "True", taints: [], heartbeat: name === dead ? NOW - 10_000 : null, judged_at: name === dead ? NOW + 40_000 : null,
      allocatable_cpu: size * 1000, allocatable_memory: 4 * GIB, requested_cpu: requested("cpu"), requested_memory: requested("memory"),
    };
  }
  for (const each of pods) tables.pod[`default/${each.name}`] = each.node && each.node === dead ? { ...each, ghost: true, reality: "stopped" } : each;
  for (const [lane, app] of [...new Set(pods.map((each) => each.app))].entries()) {
    const endpoints = pods.filter((each) => each.app === app && each.ready).map((each) => `default/${each.name}`);
    const live = endpoints.filter((key) => !tables.pod[key].ghost);
    const wanted = pods.filter((each) => each.app === app).length;
    tables.service[`default/${app}`] = { name: app, ns: "default", selector: { app }, endpoints, lane };
    tables.workload[`default/Deployment/${app}`] = { kind: "Deployment", ns: "default", name: app, wanted, ready: endpoints.length, replicas: wanted, updated: wanted, images: [`${app}:1`] };
    tables.route[app] = { service: `default/${app}`, rps: 60_000, ok: 0, slow: 0, failed: live.length ? {} : { "connect-timeout": 60_000 }, pods: live.map((key) => [key, 60_000 / live.length]) };
  }
  return { table: (name) => tables[name] ?? {}, selection: null, follow: "", readAt: NOW };
}

function stage(store, size = LAPTOP, options = {}) {
  const view = { store, setup: WHOLE_LAB, explains: true, ...options };
  const scene = buildScene(view, naturalResource(view));
  const layout = layOut(scene, size);
  const blocks = [...layout.rows.flatMap((row) => row.blocks), ...layout.band?.queue?.blocks ?? []];
  return { scene, layout, wires: routeWires(scene, layout), block: (name) => blocks.find(({ block }) => block.key === `default/${name}`) };
}

const SHOP = [pod("web-a", "worker-1"), pod("web-b", "worker-2"), pod("pay-a", "worker-2", { cpu: 800 })];
const near = (a, b, tolerance = 0.2) => assert.ok(Math.abs(a - b) <= tolerance, `${a} is not near ${b}`);
const inside = ([x, y], rect) => x > rect.x + 0.01 && x < right(rect) - 0.01 && y > rect.y + 0.01 && y < bottom(rect) - 0.01;

test("a worker is as long as its capacity, and a pod as wide as its request", () => {
  const { layout: { rows }, block } = stage(lab(SHOP, { cores: [2, 4] }));
  near(rows[1].bar.w, 2 * rows[0].bar.w);
  near(block("web-a").w, rows[0].bar.w / 5);
  near(block("pay-a").w, 2 * block("web-b").w);
});

test("a waiting pod keeps its width, and sticks out of every gap that's too small", () => {
  const { layout: { rows }, block } = stage(lab([...SHOP, pod("film-a", "", { cpu: 1700 })], { cores: [2, 2] }));
  near(block("film-a").w, 0.85 * rows[0].bar.w);
  assert.ok(rows.every(({ wanted, bar }) => right(wanted) > right(bar)));
});

test("every waiting pod is drawn, and the first keeps its width, when they don't all fit", () => {
  const waiting = ["a", "b", "c", "d", "e"].map((suffix, created) => pod(`film-${suffix}`, "", { cpu: 800, created }));
  const { layout: { rows, band: { queue } } } = stage(lab([...SHOP, ...waiting], { cores: [2, 2] }));
  assert.equal(queue.blocks.length, waiting.length);
  near(queue.blocks[0].w, 0.4 * rows[0].bar.w);
  assert.ok(queue.blocks.at(-1).x >= right(queue.label));
});

test("widths measure memory while memory is what keeps a pod waiting", () => {
  assert.equal(stage(lab(SHOP)).scene.resource, "cpu");
  const { scene, layout, block } = stage(lab([...SHOP, pod("film-a", "", { memory: 6 * GIB })]));
  assert.equal(scene.resource, "memory");
  near(block("film-a").w, 1.5 * layout.rows[0].bar.w);
  assert.ok(block("film-a").x > 0 && right(block("film-a")) < layout.width);
});

test("a lesson draws a disk in its zone, and only names its worker where that gives nothing away", () => {
  const store = lab(SHOP);
  const disk = { orders: { node: "worker-1", claim: "default/orders", attached: true, detaches_at: null } };
  const withDisk = { ...store, table: (name) => (name === "disk" ? disk : store.table(name)) };
  const disks = (...figure) => {
    const { zones, rows } = stage(withDisk, LAPTOP, { setup: setupOfFigures([figure]) }).scene;
    return [zones, rows].map((places) => places.flatMap(({ tags }) => tags).filter(({ look }) => look === "disk").map(({ text }) => textAt(text, NOW)));
  };
  assert.deepEqual(disks("zones", "web"), [["Disk for orders · ↔ worker-1"], []]);
  assert.deepEqual(disks("stage", "workers", "zones", "disks", "symptoms"), [["Disk for orders"], []]);
});

test("pods keep their places when another one is added", () => {
  const [before, after] = [SHOP, [...SHOP, pod("web-c", "worker-1", { created: 5 })]].map((pods) => stage(lab(pods)));
  for (const { name } of SHOP) assert.deepEqual([after.block(name).x, after.block(name).y], [before.block(name).x, before.block(name).y]);
});

test("a pod that requests nothing takes no room in the bar, and a tiny one is named in a key", () => {
  const idle = Array.from({ length: 60 }, (_, i) => pod(`idle-${i}`, "worker-3", { cpu: 0 }));
  const { layout: { rows }, block } = stage(lab([...SHOP, ...idle, pod("sidecar-a", "worker-1", { cpu: 10 })]));
  for (const { name } of idle) assert.ok(bottom(block(name)) <= rows[2].bar.y && right(block(name)) <= right(rows[2]));
  assert.equal(block("sidecar-a").name, "");
  assert.deepEqual(rows[0].tags.map(({ tag }) => tag.text), ["sidecar"]);
});

test("rows never overlap, and no wire crosses one, from 1 to 12 workers on every screen", () => {
  for (const size of [LAPTOP, PHONE, PROJECTOR]) {
    for (let count = 1; count <= 12; count++) {
      const pods = Array.from({ length: count }, (_, i) => pod(`web-${i}`, `worker-${i + 1}`));
      const { layout: { rows, band, width }, wires } = stage(lab(pods, { cores: Array(count).fill(2) }), size);
      assert.equal(wires.ribbons.length, count);
      for (const row of rows) {
        assert.ok(row.y >= bottom(band) && right(row) <= width);
        assert.ok(rows.every((other) => other === row || other.y >= bottom(row) || row.y >= bottom(other) || other.x >= right(row) || row.x >= right(other)));
        assert.ok([...wires.ribbons, ...wires.heartbeats].every(({ points }) => !points.some((point) => inside(point, row))));
      }
    }
  }
});

test("the stage grows to fill its space, and a projector's smallest text has 18 px", () => {
  const store = lab(SHOP, { cores: [2, 2, 2, 2] });
  const [laptop, monitor] = [LAPTOP, { width: 1220, height: 830 }].map((size) => stage(store, size).layout);
  assert.ok(monitor.fontPx > 1.4 * laptop.fontPx);
  const projector = stage(store, PROJECTOR, { isProjected: true }).layout;
  assert.ok(projector.fits && 0.88 * projector.fontPx >= 18);
  assert.ok(stage(store, PHONE).layout.fits);
});

test("beside a terminal, a projector's text stays large, and the Services stay on the left", () => {
  const { layout } = stage(lab(SHOP, { cores: [2, 2, 2, 2], dead: "worker-2" }), { width: 1120, height: 1016 }, { isProjected: true });
  assert.ok(layout.fits && layout.fontPx >= 28 && !layout.isNarrow);
});

test("a Service counts pods at every size, and no line starts with a separator", () => {
  for (const size of [LAPTOP, PHONE, PROJECTOR, { width: 700, height: 900 }]) {
    for (const dead of ["", "worker-2"]) {
      const lines = stage(lab(SHOP, { dead }), size).layout.traffic.flatMap(({ card }) => card.lines.map((line) => line.map(({ text }) => textAt(text, NOW)).join(" ")));
      assert.deepEqual(lines.filter((line) => /^·|endpoint/.test(line)), []);
    }
  }
});

test("a request to a dead pod is retried on another, or fails at the dead worker if there's none", () => {
  const { wires, layout: { rows }, block } = stage(lab(SHOP, { dead: "worker-2" }));
  const streams = Object.fromEntries(requestStreams(wires.routes).map((each) => [each.key, { ...each, last: each.legs.at(-1).points.at(-1) }]));
  const [retried, failed] = [streams["default/web default/web-b retried"], streams["default/pay default/pay-a failed"]];
  near(retried.last[1], bottom(block("web-a")), 0.3);
  assert.deepEqual([retried.fails, failed.fails], [false, true]);
  assert.ok(failed.last[0] <= rows[1].x && failed.last[1] > rows[1].y && failed.last[1] < bottom(rows[1]));
});

test("a new pod flies from its Deployment through the scheduler, and a waiting one from the scheduler", () => {
  const before = stage(lab([...SHOP, pod("web-c", "")])).layout;
  const { layout, block } = stage(lab([...SHOP, pod("web-c", "worker-3"), pod("pay-b", "worker-3")]));
  const flights = planFlights(before, layout, () => true);
  const stopsOf = (name) => flights.find(({ key }) => key === `default/${name}`).stops.map(([x, y]) => [x + block(name).x + block(name).w / 2, y + block(name).y + block(name).h / 2]);
  assert.equal(flights.length, 2);
  assert.ok(inside(stopsOf("pay-b")[0], layout.band.cards.find(({ card }) => card.key === "default/Deployment/pay")));
  assert.ok(inside(stopsOf("pay-b")[1], layout.band.queue));
  assert.ok(inside(stopsOf("web-c")[0], before.band.queue));
});

test("the caption says what happened, who is hurt and what comes next", () => {
  const { happened, hurt, next } = stage(lab(SHOP, { dead: "worker-2" })).scene.caption;
  assert.equal(happened, "worker-2 lost power.");
  assert.match(hurt, /only pay pod/);
  assert.match(textAt(next, NOW), /in 40\ss.*5\smin later/);
  assert.match(stage(lab([...SHOP, pod("film-a", "", { cpu: 2500 })])).scene.caption.happened, /needs 2.5 cores, but the biggest gap is 2 cores/);
});

test("the caption and the countdowns give nothing away while explanations are hidden or a question is open", () => {
  const hasTrack = ({ rows }) => rows.some(({ tags }) => tags.some(({ track }) => track));
  const store = lab(SHOP, { dead: "worker-2" });
  assert.ok(hasTrack(stage(store).scene));
  for (const options of [{ explains: false }, { isQuestionOpen: true }]) {
    const { scene } = stage(store, LAPTOP, options);
    assert.equal(scene.caption, null);
    assert.ok(!hasTrack(scene));
  }
});

test("a lesson's focus mutes the other pods, but leaves none out", () => {
  const setup = setupOfFigures([["workers", "small", "pay"], ["traffic", "plain", "pay"]]);
  const { scene, block } = stage(lab([...SHOP, pod("web-c", "", { cpu: 2500 })]), LAPTOP, { setup });
  assert.deepEqual(["pay-a", "web-a", "web-c"].map((name) => block(name).block.marks), [[], ["muted"], []]);
  assert.deepEqual(scene.traffic.services.map(({ key }) => key), ["default/pay"]);
});

test("the autoscaler's card shows the measured usage, and says when pods without metrics hold it back", () => {
  const text = (fields) => {
    const store = lab(SHOP);
    const sums = [{ metric: "cpu", percent: true, target: 50, measured: 130, used: 130, kept: "", missing: 0, unready: 0, trouble: "", ...fields }];
    const autoscalers = { "default/web": { ns: "default", name: "web", workload: "default/Deployment/web", min: 4, max: 10, sums } };
    const table = (name) => (name === "autoscaler" ? autoscalers : store.table(name));
    const card = buildWorkloads({ store: { ...store, table }, setup: WHOLE_LAB }).find(({ term }) => term === "autoscaler");
    return card.lines.flat().map((span) => span.text).slice(1);
  };
  assert.deepEqual(text({ used: 32, missing: 3, kept: "contradicted" }), ["CPU 130%, target 50%", "No metrics: 3 pods count as 0%"]);
  assert.deepEqual(text({ used: 97, missing: 1 }), ["web 4–10", "CPU 130%, target 50%"]);
  assert.deepEqual(text({ measured: 20, used: 80, missing: 3, kept: "contradicted" }), ["web 4–10", "CPU 20%, target 50%"]);
});

test("a paused picture only keeps the crosses of requests that are still failing", (context) => {
  globalThis.requestAnimationFrame = () => 0;
  context.after(() => delete globalThis.requestAnimationFrame);
  const crossesAfter = (streams) => {
    let strokes = 0;
    const canvas = { getContext: () => pen };
    const pen = { canvas, clearRect: () => (strokes = 0), lineTo: () => strokes++, setTransform() {}, beginPath() {}, moveTo() {}, arc() {}, stroke() {}, fill() {} };
    const painter = new Painter(canvas);
    const picture = { width: 10, height: 10, scale: 1, colors: {} };
    painter.receive({ picture: { ...picture, streams: [failing], isRunning: true } });
    painter.receive({ picture: { ...picture, streams, isRunning: false } });
    return strokes / 2;
  };
  const failing = { key: "web failed", perSecond: 20, fails: true, legs: [{ points: [[0, 0], [5, 0]], color: "blue" }] };
  assert.ok(crossesAfter([failing]) > 0);
  assert.equal(crossesAfter([{ ...failing, key: "web served", fails: false }]), 0);
});

const withTables = (store, tables) => ({ ...store, table: (name) => tables[name] ?? store.table(name) });
const cardOf = ({ layout }, key) => layout.band.cards.find(({ card }) => card.key === key).card;

test("the caption doesn't blame an app for a pod that is Unknown after a reboot", () => {
  const happened = (status) => stage(lab([...SHOP, pod("film-a", "worker-3", { status, ready: false })])).scene.caption?.happened ?? "";
  assert.match(happened("CrashLoopBackOff"), /film keeps failing/);
  assert.doesNotMatch(happened("Unknown"), /keeps failing/);
});

test("a Deployment's count is only last seen while the control plane has no power, even without explanations", () => {
  const count = (role) => {
    const store = withTables(lab(SHOP), { member: { "cp-1": { role, votes: true, term: 1, log: [] } }, office: { etcd: { writes: false } } });
    return JSON.stringify(cardOf(stage(store, LAPTOP, { explains: false }), "default/Deployment/web"));
  };
  assert.match(count("down"), /last seen/);
  assert.doesNotMatch(count("follower"), /last seen/);
});

test("the buildings only tint a control plane node that has no power", () => {
  const level = (fault) => {
    const store = lab(SHOP);
    Object.assign(store.table("machine")["cp-1"], fault);
    return cardOf(stage(store, LAPTOP, { setup: setupOfFigures([["stage", "control-plane", "members", "buildings"]]) }), "cp-1").level;
  };
  assert.equal(level({ power: "off" }), "bad");
  assert.equal(level({ stopped: ["kubelet"] }), undefined);
});

test("a narrow pod that's busy says so instead of showing a check mark", () => {
  const label = labelBlock({ name: "cart", status: "ok", isBusy: true, details: ["busy: 122%", "busy"] }, { w: 3, h: 2.6 }, NOW);

  assert.deepEqual([label.detail, label.hasIcon], ["busy", false]);
});

test("a rollout that keeps the image counts its old pods", () => {
  const store = lab(SHOP);
  store.table("workload")["default/Deployment/web"].updated = 1;
  assert.equal(stage(store).scene.caption.happened, "web is rolling out a change. Old pods left: 1.");
});

const WIDTHS = Array.from({ length: 90 }, (_, i) => 300 + 5 * i);

test("workers all say what's reserved, or all say what's free", () => {
  const store = lab([pod("web-a", "worker-1", { cpu: 1000 }), pod("web-b", "worker-2", { cpu: 1650 })], { cores: [2, 2] });
  for (const name of ["worker-1", "worker-2"]) store.table("machine")[name].used_cpu = 500;
  const counts = WIDTHS.map((width) => stage(store, { width, height: 700 }).layout.rows.filter(({ free }) => /reserved/.test(free[0]?.span.text)).length);
  assert.deepEqual(new Set(counts), new Set([0, 2]));
});

test("the label for pods that reserve nothing stays beside the first of them", () => {
  const store = lab([...SHOP, pod("recommendations-a", "worker-1", { cpu: 0 })]);
  for (const width of WIDTHS) {
    const { layout, block } = stage(store, { width, height: 700 });
    assert.equal(layout.rows[0].tags.find(({ tag }) => tag.key === "unreserved").y, block("recommendations-a").y, `at ${width}`);
  }
});
