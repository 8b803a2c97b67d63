// The stage's scene, arrangement, roads and caption, which are all pure functions of a lab's tables.
// These tables are written by hand, and get their facts as an older recording does. tests/narration checks real frames.

import assert from "node:assert/strict";
import { test } from "node:test";

import { describeScaled } from "../../static/js/cluster/scaler.tsx";
import { withFacts } from "../../static/js/core/older-frames.ts";
import { arrange } from "../../static/js/views/stage/arrangement.ts";
import { buildScene } from "../../static/js/views/stage/model/build.ts";
import { textAt } from "../../static/js/views/stage/model/scene.ts";
import { flightPath, listArrivals } from "../../static/js/views/stage/motion/flights.ts";
import { Painter } from "../../static/js/views/stage/motion/painter.ts";
import { figuresPerSecond, requestStreams } from "../../static/js/views/stage/motion/streams.ts";
import { setupOfFigures } from "../../static/js/views/stage/presets.ts";
import { planRoads } from "../../static/js/views/stage/roads.ts";
import { WHOLE_LAB } from "../../static/js/views/stage/view.ts";

const GIB = 2 ** 30;
const NOW = 100_000;
const LAPTOP = { width: 1366, height: 554 };
const PHONE = { width: 390, height: 570 };

const pod = (name, node, fields = {}) => {
  const [app] = name.split("-");
  return {
    name, node, app, ns: "default", workload: `default/Deployment/${app}`, owner: `ReplicaSet/${app}`, services: [`default/${app}`], phase: node ? "Running" : "Pending",
    status: "Running", ready: Boolean(node), unfit: !node, created: 0, deleting: null, cpu: 400, memory: GIB / 4, used_cpu: 0, image: `${app}:1`, labels: { app },
    containers: [], reality: node ? "running" : "none", ...fields,
  };
};

/** Build a lab's tables. `cores` has each worker's size, and `dead` names one that lost power ten seconds ago. */
function lab(pods, { cores = [2, 2, 2], dead = "" } = {}) {
  const tables = { machine: {}, node: {}, pod: {}, service: {}, route: {}, workload: {}, settings: { lab: { opened: 1, heartbeat_s: 10, toleration_s: 300 } } };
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
    const live = endpoints.filter((key) => tables.pod[key].reality === "running");
    const wanted = pods.filter((each) => each.app === app).length;
    tables.service[`default/${app}`] = { name: app, ns: "default", selector: { app }, endpoints, lane };
    tables.workload[`default/Deployment/${app}`] = { kind: "Deployment", ns: "default", name: app, wanted, ready: endpoints.length, replicas: wanted, updated: wanted, images: [`${app}:1`] };
    if (endpoints.length) tables.route[app] = { service: `default/${app}`, rps: 60_000, ok: 0, slow: 0, failed: live.length ? {} : { "connect-timeout": 60_000 }, pods: live.map((key) => [key, 60_000 / live.length]) };
  }
  return { tables, table: (name) => tables[name] ?? {}, selection: null, follow: "", readAt: NOW };
}

function sceneOf(store, options = {}) {
  const tables = withFacts(store.tables);
  return buildScene({ store: { ...store, table: (name) => tables[name] ?? {} }, setup: WHOLE_LAB, explains: true, ...options });
}

const withTables = (store, tables) => ({ ...store, tables: { ...store.tables, ...tables }, table: (name) => tables[name] ?? store.table(name) });
const blockOf = ({ rows, queue }, name) => [...rows.flatMap(({ blocks }) => blocks), ...queue?.blocks ?? []].find(({ key }) => key === `default/${name}`);
const wordsOf = (lines) => lines.flat().map(({ text }) => textAt(text, NOW));
const workloadOf = (scene, name) => scene.workloads.find(({ row }) => row.name === name);

const SHOP = [pod("web-a", "worker-1"), pod("web-b", "worker-2"), pod("pay-a", "worker-2", { cpu: 800 })];
const INGRESS = { ingress: { "default/shop": { rules: ["web", "pay"].map((service) => ({ host: "shop.local", path: "/", service })), tls: {} } } };

const rect = (left, top, width, height) => ({ left, top, right: left + width, bottom: top + height, x: left + width / 2, y: top + height / 2 });

/** Plan a scene's roads, with its parts placed as on a laptop. */
function roadsOf(scene) {
  const arrangement = arrange(scene, LAPTOP, "laptop");
  const { columns } = arrangement;
  const ends = { stage: rect(0, 0, 86, 34), street: rect(0, 12, 7, 5), ingress: rect(8, 12, 4, 5), workers: rect(30, 1, 36, 32), plane: rect(67, 0, 18, 32) };
  scene.traffic.services.forEach(({ key }, i) => {
    ends[`service ${key}`] = rect(16, 8 + 6 * i, 5, 2);
    ends[`post ${key}`] = rect(17, 10 + 6 * i, 0.2, 2);
  });
  scene.rows.forEach(({ key, blocks }, i) => {
    const { left, top } = (ends[`worker ${key}`] = rect(30 + ((i % columns) * 36) / columns, 1 + 8 * Math.floor(i / columns), 36 / columns - 1, 7));
    if (columns === 1) ends[`walkway ${key}`] = rect(left, top + 4.5, 28, 2.5);
    blocks.forEach((block, j) => {
      ends[`pod ${block.key}`] = rect(left + 1 + 6 * j, top + 0.5, 3, 4);
      if (block.stall?.isMissed) ends[`wall ${block.key}`] = rect(left + 4.5 + 6 * j, top + 2, 1, 2);
    });
  });
  return { ...planRoads(scene, arrangement, ends), ends };
}

/** Return points a fifth of an em apart along some corners. */
const samplesOf = (corners) =>
  corners.slice(1).flatMap(([x, y], i) => {
    const [[x0, y0], steps] = [corners[i], Math.ceil(5 * Math.hypot(x - corners[i][0], y - corners[i][1])) || 1];
    return Array.from({ length: steps + 1 }, (_, step) => [x0 + ((x - x0) * step) / steps, y0 + ((y - y0) * step) / steps]);
  });

/** Draw a lab with facts that only the engine of today records. */
function sceneWith(store, facts, options = {}) {
  const tables = { ...withFacts(store.tables), ...facts };
  return buildScene({ store: { ...store, table: (name) => tables[name] ?? {} }, setup: WHOLE_LAB, explains: true, ...options });
}

const pileRow = (fields) => ({ at: "pod", service: "default/pay", pod: "default/pay-a", node: "worker-2", created: 0, failed: 0, rate: 60_000, since: NOW - 10_000, until: null, ...fields });
const REFUSED = { 1: { route: "pay", at: "pod", cause: "refused", rate: 60_000, service: "default/pay", pods: ["default/pay-a"] } };

const isInside = ([x, y], { left, right, top, bottom }) => x > left + 0.01 && x < right - 0.01 && y > top + 0.01 && y < bottom - 0.01;

/** Build a control plane of three nodes, each with a role. */
function plane(roles, writes = true) {
  const store = lab(SHOP);
  const names = roles.map((_, i) => `cp-${i + 1}`);
  const leader = names[roles.indexOf("leader")] ?? "";
  for (const [i, name] of names.entries()) {
    store.table("machine")[name] = { ...store.table("machine")["cp-1"], power: roles[i] === "down" ? "off" : "on" };
    store.table("node")[name] = store.table("node")["cp-1"];
    store.table("member")[name] = { role: roles[i], leader, votes: true, term: 2, log: [] };
  }
  store.table("office").etcd = { holder: leader, writes };
  return store;
}

test("whatever is healthy shows only its name", () => {
  const { rows, workloads, traffic, plane: { title } } = sceneOf(lab(SHOP), { controls: {} });
  assert.deepEqual(rows.flatMap(({ notes, figures, tags, blocks }) => [...notes, ...figures, ...tags, ...blocks.flatMap(({ badge, detail }) => badge ?? detail ?? [])]), []);
  assert.deepEqual(workloads.map(({ lines }) => wordsOf(lines)), [["web"], ["pay"]]);
  assert.deepEqual(traffic.services.flatMap(({ badge, details }) => badge ?? details), []);
  assert.deepEqual(wordsOf(title.lines), ["Control plane"]);
});

test("Details adds reservations, rates, endpoints, terms and the API server", () => {
  const scene = sceneOf({ ...lab(SHOP), hasDetails: true });
  assert.deepEqual(wordsOf([scene.rows[1].figures]), ["1.2 of 2 cores reserved, 0 used", "0.5 of 4 GiB"]);
  assert.deepEqual(wordsOf([scene.traffic.services[0].details]), ["60/s", "2 endpoints"]);
  assert.ok(wordsOf(scene.plane.members[0].lines).includes("term 1"));
  assert.deepEqual(wordsOf(scene.plane.api.lines), ["API server", "on 1 node"]);
});

test("selecting a Deployment or a Service marks its pods", () => {
  for (const kind of ["Deployment", "Service"]) {
    const scene = sceneOf({ ...lab(SHOP), selection: { kind, key: "default/web" } });
    assert.deepEqual(["web-a", "web-b", "pay-a"].map((name) => blockOf(scene, name).marks.includes("related")), [true, true, false]);
  }
});

test("pods are sized by their requests only while one doesn't fit, or a lesson asks for it", () => {
  const isSized = (store, options) => arrange(sceneOf(store, options), LAPTOP, "laptop").isSized;
  assert.ok(!isSized(lab(SHOP)));
  assert.ok(isSized(lab(SHOP), { setup: setupOfFigures([["capacity"]]) }));
  const full = lab([...SHOP, pod("film-a", "", { cpu: 1700 })], { cores: [2, 2] });
  assert.ok(isSized(full));
  assert.deepEqual(sceneOf(full).rows.map(({ wanted }) => wanted), [1700, 1700]);
  assert.ok(!isSized(full, { explains: false }));
});

test("sizes measure memory while memory is what keeps a pod waiting", () => {
  assert.equal(blockOf(sceneOf(lab(SHOP)), "web-a").size, 400);
  const scene = sceneOf(lab([...SHOP, pod("film-a", "", { memory: 6 * GIB })]));
  assert.deepEqual([blockOf(scene, "web-a").size, scene.rows[0].wanted], [GIB / 4, 6 * GIB]);
});

test("a pod is new until the user's next action", () => {
  const badge = (...actions) => {
    const story = Object.fromEntries(actions.map((at) => [at, { at, action: true, reason: { key: "asked", params: {} } }]));
    return blockOf(sceneOf(withTables(lab([...SHOP, pod("web-c", "worker-3", { created: 50_000 })]), { story })), "web-c").badge;
  };
  assert.deepEqual([badge(40_000), badge(40_000, 60_000)], ["new", undefined]);
});

test("in a lesson, a pod is only new during the step that created it", () => {
  const [store, setup] = [lab([pod("web-a", "worker-1", { created: 50_000 })]), { layers: ["workers", "replicas"], isLesson: true }];
  assert.deepEqual([40_000, 60_000].map((newSince) => blockOf(sceneOf(store, { setup, newSince }), "web-a").badge), ["new", undefined]);
});

test("the caption stops introducing the picture once the user has acted", () => {
  const story = { 1: { at: 1, action: true, reason: { key: "asked", params: {} } } };
  assert.match(sceneOf(lab(SHOP)).caption.next, /Each cube is a pod/);
  assert.equal(sceneOf(withTables(lab(SHOP), { story })).caption.next, "");
});

test("the pods that a task starts with aren't new", () => {
  assert.deepEqual(blockOf(sceneOf(lab([pod("web-a", "worker-1", { created: 50_000 })])), "web-a").marks, []);
});

test("during a rollout, the old version's pods show their version, and don't fade", () => {
  const scene = sceneOf(lab([pod("web-a", "worker-1", { image: "web:0" }), pod("web-b", "worker-2")]));
  assert.deepEqual(["web-a", "web-b"].map((name) => [blockOf(scene, name).version, ...blockOf(scene, name).marks]), [["v0"], ["v1", "updated"]]);
});

test("a pod that waits for its flight isn't called stuck", () => {
  const store = lab([...SHOP, pod("web-c", "", { unfit: false })]);
  const words = (beat) => {
    const { queue } = sceneOf({ ...store, beat });
    return [...wordsOf(queue.card.lines), queue.blocks[0].badge];
  };
  assert.deepEqual(words({ kind: "flight", pods: [] }), ["New pods", undefined]);
  assert.deepEqual(words(null), ["New pods", "no worker is suitable", "Pending"]);
});

test("a Deployment's slots show what the control plane believes", () => {
  const dead = workloadOf(sceneOf(lab(SHOP, { dead: "worker-2" })), "web");
  assert.deepEqual([dead.slots, wordsOf(dead.lines)], [[["up", 1], ["stale", 1]], ["web", "thinks 2 ready"]]);
  const rollout = lab([pod("web-a", "worker-1", { image: "web:0" }), pod("web-b", "worker-2"), pod("web-c", "worker-3", { ready: false })]);
  rollout.table("workload")["default/Deployment/web"].wanted = 2;
  assert.deepEqual(workloadOf(sceneOf(rollout), "web").slots, [["up", 1], ["old", 1], ["surge", 1]]);
  assert.deepEqual(workloadOf(sceneOf(plane(["down", "down", "follower"], false)), "web").slots, [["stale", 2]]);
});

test("a large cluster's slots also show the pods that are wrongly listed as ready", () => {
  const store = withTables(lab(SHOP), { pod: {}, tile: { "worker-1": { pods: "r" } }, census: { stale: { "default/Deployment/web": 1 } } });
  const web = workloadOf(sceneOf(store), "web");
  assert.deepEqual([web.slots, wordsOf(web.lines)], [[["up", 1], ["stale", 1]], ["web", "thinks 2 ready"]]);
  assert.deepEqual(workloadOf(sceneOf(store, { explains: false }), "web").slots, [["up", 2]]);
});

test("a Deployment's card says how many pods it wants and has", () => {
  const wordsFor = (pods) => {
    const store = lab(pods);
    store.table("workload")["default/Deployment/web"].wanted = 2;
    return wordsOf(workloadOf(sceneOf(store), "web").lines)[1];
  };
  assert.equal(wordsFor(SHOP), "Want 2, have 2");
  assert.equal(wordsFor(SHOP.slice(1)), "Want 2, have 1");
  assert.equal(wordsFor([...SHOP.slice(1), pod("web-c", "worker-1", { ready: false })]), "Want 2, have 1 ready");
});

test("a dead worker has the only clock, and Kubernetes has one voice until Details is on", () => {
  const store = lab(SHOP, { dead: "worker-2" });
  store.tables.office["kube-controller-manager"] = { holder: "cp-1", lost: false };
  const { rows: [, { notes, countdown }], speech } = sceneOf(store);
  assert.deepEqual([...wordsOf([notes]), textAt(countdown.text, NOW)], ["Off", "listed as Ready", "Kubernetes notices in 0:40"]);
  assert.deepEqual([speech.speaker, speech.text], ["Kubernetes", "worker-2 has gone quiet. I still list it as Ready."]);
  const detailed = sceneOf({ ...store, hasDetails: true });
  assert.equal(textAt(detailed.rows[1].countdown.text, NOW), "NotReady in 0:40");
  assert.deepEqual([detailed.speech.speaker, wordsOf(detailed.queue.card.lines)[0]], ["Node controller", "Scheduler"]);
});

test("Kubernetes names every lost worker whose pods it still counts", () => {
  const store = lab(SHOP.slice(0, 2).map((each) => ({ ...each, ready: false })));
  store.tables.office["kube-controller-manager"] = { holder: "cp-1", lost: false };
  const waiting = { fault: "off", phase: "waiting", due: NOW + 1_000 };
  const tables = { ...withFacts(store.tables), lost: { "worker-1": waiting, "worker-2": waiting } };
  const { speech } = buildScene({ store: withTables(store, tables), setup: WHOLE_LAB, explains: true });
  assert.match(speech.text, /the ones on worker-1 and worker-2,/);
});

test("in the week, a pod with a low priority waits without marking the floors", () => {
  const store = lab([...SHOP, pod("report-a", "", { cpu: 1900 })], { cores: [2, 2] });
  const setup = { layers: [...WHOLE_LAB.layers, "widths"] };
  const marks = (protection) => sceneOf(withTables(store, { protection }), { setup }).rows.map(({ wanted }) => wanted);
  assert.deepEqual(marks({}), [1900, 1900]);
  assert.deepEqual(marks({ "default/report-a": { "low-priority": false } }), [undefined, undefined]);
});

test("a recovery says what it cost, and stays finished when an app is scaled up", () => {
  const evicted = SHOP.map((each) => (each.node === "worker-2" ? { ...each, deleting: NOW, ready: false } : each));
  const store = lab([...evicted, pod("web-c", "worker-3", { created: NOW }), pod("pay-b", "worker-3", { created: NOW })], { dead: "worker-2" });
  store.table("node")["worker-2"].ready = "Unknown";
  const [web, pay] = Object.values(store.table("workload"));
  [web.wanted, pay.wanted] = [2, 1];
  const fault = { machine: "worker-2", fault_at: 0, evicted_at: 80_000, over_at: 90_000, users: { failed: 1200 } };
  assert.match(sceneOf(withTables(store, { clocks: { fault } })).caption.happened, /1,200 requests failed in 1\smin\s30\ss/);
  web.wanted = 9;
  assert.equal(sceneOf(withTables(store, { clocks: { fault } })).caption.happened, "web has 2 of 9 pods ready.");
});

test("a Service that only other pods call has no street from the Ingress", () => {
  const store = withTables(lab([...SHOP, pod("db-a", "worker-3")]), INGRESS);
  delete store.table("route").db;
  const scene = sceneOf(store);
  assert.deepEqual(scene.traffic.services.map(({ name, entrance }) => [name, entrance]), [["web", "ingress"], ["pay", "ingress"], ["db", "inside"]]);
  const { streets, ends } = roadsOf(scene);
  const isReached = (name) => streets.some((street) => street.length > 1 && street.at(-1)[1] === ends[`post default/${name}`].bottom);
  assert.deepEqual(["web", "pay", "db"].map(isReached), [true, true, false]);
});

test("a request ends at its own pod and crosses no other worker, from 1 to 12 workers", () => {
  for (let count = 1; count <= 12; count++) {
    const pods = Array.from({ length: count }, (_, i) => pod(`web-${i}`, `worker-${i + 1}`));
    const scene = sceneOf(withTables(lab(pods, { cores: Array(count).fill(2) }), INGRESS));
    const { routes, ends } = roadsOf(scene);
    assert.equal(routes.length, count);
    for (const { flow, street, lane } of routes) {
      const [[x, y], others] = [lane.at(-1), scene.rows.filter(({ key }) => key !== flow.row)];
      assert.ok(isInside([x, y - 0.1], ends[`pod ${flow.pod}`]));
      assert.ok(!samplesOf([...street, ...lane]).some((point) => others.some(({ key }) => isInside(point, ends[`worker ${key}`]))));
    }
  }
});

test("nobody enters a dead worker: a request goes on to another pod, or fails outside", () => {
  const { routes, ends } = roadsOf(sceneOf(withTables(lab(SHOP, { dead: "worker-2" }), INGRESS)));
  const streams = requestStreams(routes, false);
  const [retried, failed] = ["retried", "failed"].map((outcome) => streams.find(({ key }) => key.endsWith(outcome)));
  assert.deepEqual([retried.ending, retried.legs.at(-1).mood, failed.ending], ["served", "retrying", "failed"]);
  assert.equal(retried.legs.at(-1).points.at(-1)[0], ends["pod default/web-a"].x);
  assert.ok(!streams.some(({ legs }) => legs.some(({ points }) => samplesOf(points).some((point) => isInside(point, ends["worker worker-2"])))));
});

test("a shop whose pods are as wide as their requests keeps its floors, and never turns into chips", () => {
  const setup = { layers: [...WHOLE_LAB.layers, "widths"] };
  const scene = sceneOf(lab(SHOP), { setup });
  for (const [size, display] of [[LAPTOP, "laptop"], [{ width: 1000, height: 340 }, "laptop"], [{ width: 390, height: 250 }, "other"]]) {
    const { isSized, hasCounters, isShop, steps } = arrange(scene, size, display);
    assert.deepEqual([isSized, hasCounters, isShop, steps.workers.includes("chips")], [true, true, true, false]);
  }
  assert.equal(arrange(scene, LAPTOP, "laptop", true).hasCounters, false);
});

test("a worker's description names its zone while zones are drawn", () => {
  const store = lab(SHOP);
  store.tables.machine["worker-3"].zone = "b";
  const zonesIn = ({ rows }) => rows.map(({ label }) => /Zone (\w)/.exec(label)?.[1]);
  assert.deepEqual(zonesIn(sceneOf(store, { setup: { ...WHOLE_LAB, namesZones: true } })), ["a", "a", "b"]);
  assert.deepEqual(zonesIn(sceneOf(store)), [undefined, undefined, undefined]);
});

test("a recording's new pods fly in as it plays, but not when it jumps or goes back", () => {
  const instant = (at, ...pods) => ({ at, pods: Object.fromEntries(pods.map((each) => [each.name, each])) });
  const [before, fresh] = [instant(NOW, SHOP[0]), pod("web-c", "worker-3", { created: NOW + 1_000 })];
  assert.deepEqual(listArrivals(before, instant(NOW + 2_000, SHOP[0], fresh, pod("web-d", "", { created: NOW }))), ["web-c"]);
  assert.deepEqual(listArrivals(before, instant(NOW + 300_000, SHOP[0], fresh)), []);
  assert.deepEqual(listArrivals(instant(NOW + 300_000), instant(NOW + 2_000, fresh)), []);
});

test("three times the traffic is more than twice the crowd", () => {
  for (const rate of [160, 650]) assert.ok(figuresPerSecond(3 * rate, false) > 2 * figuresPerSecond(rate, false));
});

test("a request to the wrong port ends beside its pod, and piles up there", () => {
  const door = { "default/pay-a": { is_open: true, capacity: 100_000, missed_by: ["default/pay"] } };
  const route = { pay: { service: "default/pay", rps: 60_000, ok: 0, slow: 0, failed: { refused: 60_000 }, pods: [] } };
  const scene = sceneWith(withTables(lab(SHOP), INGRESS), { door, route, obstacle: REFUSED, pile: { 1: pileRow() } });
  const { routes, piles, ends } = roadsOf(scene);
  const wall = ends["wall default/pay-a"];
  assert.deepEqual(routes.find(({ flow }) => flow.outcome === "failed").lane.at(-1), [wall.x, wall.bottom]);
  assert.ok(Math.abs(piles[0].at[0] - wall.x) < 2.5);
});

test("a pile grows with the lab's clock, and is cleared when its time is up", () => {
  const counts = (row) => sceneWith(lab(SHOP), { pile: { 1: pileRow(row) } }).traffic.piles.flatMap(({ count }) => [count(NOW), count(NOW + 5_000)]);
  assert.deepEqual(counts({ failed: 7_000 }), [607, 907]);
  assert.deepEqual(counts({ failed: 7_000, rate: 0, until: NOW + 1_000 }), [7, 0]);
  assert.deepEqual(counts({ failed: 7_000, rate: 0, until: NOW }), []);
});

test("a Ready pod that isn't listening has its shutter down, but only where the layer is on and nothing is being asked", () => {
  const door = { "default/pay-a": { is_open: false, capacity: 100_000, missed_by: [] } };
  const shutter = (options) => blockOf(sceneWith(lab(SHOP), { door }, options), "pay-a").stall.shutter;
  assert.deepEqual([{}, { explains: false }, { setup: setupOfFigures([["workers"]]) }].map(shutter), ["down", undefined, undefined]);
});

test("a Service that doesn't exist is drawn as missing, even while the picture explains nothing", () => {
  const store = lab(SHOP);
  delete store.tables.service["default/pay"];
  const { services } = sceneOf(store, { explains: false }).traffic;
  assert.deepEqual(services.map(({ name, isMissing, badge }) => [name, isMissing, badge?.text]), [["web", false, undefined], ["pay", true, "doesn’t exist"]]);
});

test("a pod that has left the API keeps its place while requests still go to it", () => {
  const names = (rate) => sceneWith(lab(SHOP), { pile: { 1: pileRow({ pod: "default/pay-z", created: 5, rate, until: NOW + 1 }) } }).rows[1].blocks.map(({ key }) => key);
  assert.deepEqual(names(60_000), ["default/pay-a", "default/web-b", "default/pay-z"]);
  assert.deepEqual(names(0), ["default/pay-a", "default/web-b"]);
});

test("a budget is drawn on its Deployment, and on a pod only while it refuses that pod's eviction", () => {
  const scene = sceneWith(lab(SHOP), { protection: { "default/web-a": { budget: true }, "default/web-b": { budget: false, probe: false } } });
  assert.deepEqual(workloadOf(scene, "web").protections, [{ kind: "budget", isActing: true }]);
  assert.deepEqual(["web-a", "web-b"].map((name) => blockOf(scene, name).stall.protections.map(({ kind }) => kind)), [["budget"], ["probe"]]);
});

test("without the causes, failed requests are only seen leaving, and the Service says that it's failing", () => {
  const scene = sceneWith(withTables(lab(SHOP, { dead: "worker-2" }), INGRESS), { obstacle: {}, harm: {} });
  const { routes, piles } = roadsOf(scene);
  assert.deepEqual(routes.filter(({ flow }) => flow.outcome !== "served").map(({ flow, lane }) => [flow.at, lane]), [["unknown", []]]);
  assert.deepEqual([piles, scene.traffic.services[1].badge.text], [[], "failing"]);
});

test("an older recording doesn't guess where requests to living pods failed", () => {
  const store = lab(SHOP);
  store.table("route").web.failed = { "app-error": 45_000 };
  const { flows, piles } = sceneOf(store).traffic;
  const web = flows.filter(({ source }) => source === "default/web").map(({ outcome, at, rate }) => [outcome, at, rate]);
  assert.deepEqual([web, piles], [[["served", "pod", 7.5], ["served", "pod", 7.5], ["failed", "unknown", 45]], []]);
});

test("a Service isn't blamed for the share of its requests that a dead ingress controller loses", () => {
  const store = lab(SHOP);
  const route = { web: { ...store.table("route").web, failed: { "connect-timeout": 30_000 } } };
  const blamed = (ghost) => {
    const controller = pod("controller-a", "worker-1", { ns: "ingress-nginx", system: true, reality: ghost ? "stopped" : "running" });
    const { customers, services, flows } = sceneOf(withTables(store, { route, pod: { ...store.table("pod"), controller } })).traffic;
    return [customers.level, services.find(({ name }) => name === "web").badge?.text, flows.some(({ outcome, row }) => outcome === "failed" && row)];
  };

  assert.deepEqual(blamed(true), ["bad", undefined, false]);
  assert.deepEqual(blamed(false), ["bad", "failing", false]);
});

test("the Ingress retries, and a Service doesn't", () => {
  const store = withTables(lab(SHOP, { dead: "worker-2" }), { ...INGRESS, pod: { ...lab(SHOP, { dead: "worker-2" }).table("pod"), nginx: pod("nginx-a", "worker-1", { ns: "ingress-nginx", system: true }) } });
  store.table("route").web.slow = 30_000;
  const { ingress, services } = sceneOf(store).traffic;
  assert.deepEqual([ingress.badge.text, ...services.map(({ level }) => level)], ["25% retried", undefined, "bad"]);
});

test("a pod flies past the other workers instead of over them", () => {
  const [workers, dead] = [rect(30, 0, 36, 32), rect(30, 16, 36, 7)];
  const path = flightPath([70, 30], [45, 4], workers);
  assert.deepEqual([path[0], path.at(-1)], [[70, 30], [45, 4]]);
  assert.ok(!path.some((point) => isInside(point, dead)));
});

test("the stage changes its shape with its room, and a large screen barely magnifies", () => {
  const four = sceneOf(lab(SHOP, { cores: [2, 2, 2, 2] }));
  const summary = (scene, size) => (({ shape, columns, fontPx }) => [shape, columns, fontPx])(arrange(scene, size, "laptop"));
  assert.deepEqual([LAPTOP, { width: 806, height: 554 }, PHONE, { width: 1920, height: 854 }].map((size) => summary(four, size)), [["wide", 1, 16], ["tight", 1, 16], ["narrow", 1, 16], ["wide", 1, 19]]);
  assert.deepEqual(summary(sceneOf(lab(SHOP, { cores: Array(12).fill(2) })), LAPTOP), ["stacked", 3, 16]);
  assert.ok(arrange(four, { width: 1280, height: 600 }, "projector").fontPx >= 18);
});

test("a laptop's panel leaves up to six workers in rows, where a smaller screen stacks them or makes a grid", () => {
  const summary = (count, size, display) => (({ shape, columns }) => [shape, columns])(arrange(sceneOf(lab(SHOP, { cores: Array(count).fill(2) })), size, display));
  for (const [count, size, onSmallScreen] of [[4, { width: 565, height: 631 }, ["narrow", 1]], [4, { width: 480, height: 402 }, ["narrow", 1]], [6, { width: 791, height: 524 }, ["tight", 2]], [6, { width: 966, height: 373 }, ["tight", 2]]]) {
    assert.deepEqual(summary(count, size, "laptop"), ["tight", 1]);
    assert.deepEqual(summary(count, size, "other"), onSmallScreen);
  }
});

test("the caption has a headline with the cause, and what comes next", () => {
  const { happened, next, level } = sceneOf(lab(SHOP, { dead: "worker-2" })).caption;
  assert.deepEqual([happened, next, level], ["worker-2 lost power, and it ran the only pay pod.", "Kubernetes hasn’t noticed yet.", "bad"]);
  assert.equal(sceneOf(lab([...SHOP, pod("film-a", "", { cpu: 2500 })])).caption.happened, "1 pod is Pending, because no available worker has 2.5 cores unreserved.");
});

test("the caption reports an action on the control plane before pods that were already waiting", () => {
  const store = plane(["leader", "down", "follower"], true);
  store.table("pod")["default/film-a"] = pod("film-a", "", { cpu: 2500 });
  const after = (reason) => sceneOf(withTables(store, { story: { 1: { at: NOW, action: true, subject: "", reason } } })).caption.happened;

  assert.match(after({ key: "machine-off", params: { node: "cp-2" } }), /works with 2 of 3 nodes/);
  assert.match(after({ key: "asked", params: { command: "kubectl run film" } }), /1 pod is Pending/);
});

test("an older recording states an outage's cost only if it's the whole cost", () => {
  const caption = (store) => sceneOf(store).caption.happened;
  const fault = { machine: "worker-1", fault_at: 0, evicted_at: null, over_at: NOW, users: { failed: 0 } };
  const after = (failed) => caption(withTables(lab(SHOP), { clocks: { fault }, totals: { users: { at: NOW, failed: {}, failed_parts: failed * 1_000_000 } } }));
  assert.match(after(0), /no requests failed/);
  assert.doesNotMatch(after(500), /no requests failed/);
});

test("control plane nodes that can still reach each other stay linked", () => {
  const { links } = sceneOf(plane(["down", "follower", "down", "follower"], false)).plane;
  assert.deepEqual(links.filter(({ isDown }) => !isDown).map(({ from, to }) => [from, to]), [["cp-2", "cp-4"]]);
});

test("the caption is only red while customers get errors", () => {
  assert.equal(sceneOf(lab(SHOP, { dead: "worker-1" })).caption.level, "warn");
  assert.equal(sceneOf(plane(["down", "down", "follower"], false)).caption.level, "warn");
});

test("the caption doesn't say that the control plane works while it has no leader", () => {
  assert.match(sceneOf(plane(["down", "follower", "follower"])).caption.happened, /hold an election/);
  assert.match(sceneOf(plane(["down", "leader", "follower"])).caption.happened, /works with 2 of 3/);
});

test("a worker that's only switching to another API server stays quiet", () => {
  const store = lab(SHOP.map((each) => ({ ...each, orphan: true })));
  store.table("node")["worker-1"].heartbeat = NOW;
  const state = () => (({ heartbeat, blocks }) => [heartbeat, blocks[0].status])(sceneOf(store).rows[0]);
  assert.deepEqual(state(), ["alive", "ok"]);
  store.table("machine")["worker-1"].cut = true;
  assert.deepEqual(state(), ["silent", "orphan"]);
});

test("an election's beat marks the candidate and counts its votes", () => {
  const beat = { kind: "replies", timers: { "cp-3": [0.5, 0.2] }, votes: { "cp-2": ["cp-2"] }, ballots: [{ from: "cp-3", to: "cp-2", kind: "yes" }], winner: "" };
  const { members, tallies, ballots } = sceneOf({ ...plane(["down", "candidate", "follower"]), beat }).plane;
  assert.deepEqual(members.map(({ look, timer }) => [look, timer]), [["off", undefined], ["candidate", undefined], [undefined, [0.5, 0.2]]]);
  assert.deepEqual([tallies.map(({ text }) => text), ballots], [["1 of 3 votes, needs 2"], beat.ballots]);
});

test("a paused election shows no votes before anyone has voted", () => {
  const store = plane(["down", "follower", "follower"]);
  store.table("office").etcd.lost = true;
  assert.deepEqual(sceneOf(store, { setup: setupOfFigures([["control-plane", "election"]]) }).plane.tallies.map(({ taken }) => taken), [0]);
});

test("a picture without leaders plays no election", () => {
  const beat = { kind: "requests", timers: {}, votes: {}, ballots: [{ from: "cp-2", to: "cp-3", kind: "request" }], winner: "" };
  const ballots = (option) => sceneOf({ ...plane(["down", "candidate", "follower"]), beat }, { setup: setupOfFigures([["control-plane", option]]) }).plane.ballots.length;
  assert.deepEqual(["small", "election"].map(ballots), [0, 1]);
});

test("a request to a crashed pod enters its worker before it's retried", () => {
  const { routes } = roadsOf(sceneOf(lab([pod("web-a", "worker-1"), pod("web-b", "worker-2", { reality: "crashed" })])));
  assert.deepEqual(routes.filter(({ flow }) => flow.outcome === "retried").map(({ flow }) => [flow.at, flow.pod]), [["pod", "default/web-b"]]);
});

test("without a quorum, the tally stays short and the survivor isn't blamed", () => {
  const store = plane(["down", "down", "pre-candidate"], false);
  store.table("machine")["cp-3"].stopped = ["kube-controller-manager"];
  const { members, tallies } = sceneOf(store).plane;
  assert.deepEqual(tallies.map(({ text, level }) => [text, level]), [["1 of 3 votes, needs 2", "bad"]]);
  assert.deepEqual([members[2].level, members[2].lines], [undefined, []]);
});

test("the caption and the countdowns give nothing away while explanations are hidden or a question is open", () => {
  const store = lab(SHOP, { dead: "worker-2" });
  for (const options of [{ explains: false }, { isQuestionOpen: true }]) {
    const { caption, rows } = sceneOf(store, options);
    assert.deepEqual([caption, rows[1].countdown], [null, undefined]);
  }
});

test("a lesson's focus mutes the other pods, but leaves none out", () => {
  const setup = setupOfFigures([["capacity", "pay"], ["traffic", "plain", "pay"]]);
  const scene = sceneOf(lab([...SHOP, pod("web-c", "", { cpu: 2500 })]), { setup });
  assert.deepEqual(["pay-a", "web-a", "web-c"].map((name) => blockOf(scene, name).marks), [[], ["muted"], []]);
  assert.deepEqual(scene.traffic.services.map(({ key }) => key), ["default/pay"]);
});

test("the autoscaler shows the measured usage, and Details says when pods without metrics hold it back", () => {
  const text = (fields, hasDetails = true) => {
    const sums = [{ metric: "cpu", percent: true, target: 50, measured: 130, used: 130, kept: "", missing: 0, unready: 0, trouble: "", ...fields }];
    const autoscaler = { "default/web": { ns: "default", name: "web", workload: "default/Deployment/web", min: 4, max: 10, sums } };
    return wordsOf(workloadOf(sceneOf({ ...withTables(lab(SHOP), { autoscaler }), hasDetails }), "web").autoscalers[0].lines);
  };
  assert.deepEqual(text({ used: 32, missing: 3, kept: "contradicted" }), ["Autoscaler 4–10", "CPU 130%, target 50%", "No metrics: 3 pods count as 0%"]);
  assert.deepEqual(text({ used: 32, missing: 3, kept: "contradicted" }, false), ["Autoscaler 4–10", "CPU 130%, target 50%"]);
  assert.deepEqual(text({ used: 97, missing: 1 }), ["Autoscaler 4–10", "CPU 130%, target 50%"]);
  assert.deepEqual(text({ measured: 20, used: 80, missing: 3, kept: "contradicted" }), ["Autoscaler 4–10", "CPU 20%, target 50%"]);
});

test("a paused picture requests no frames, and only keeps the dots of streams that still exist", (context) => {
  let frames = 0;
  globalThis.requestAnimationFrame = () => ++frames;
  context.after(() => delete globalThis.requestAnimationFrame);
  let colors = [];
  const canvas = { getContext: () => pen };
  const pen = { canvas, clearRect: () => (colors = []), fill: () => colors.push(pen.fillStyle), setTransform() {}, resetTransform() {}, beginPath() {}, arc() {} };
  const painter = new Painter(canvas);
  for (const color of ["red", "blue"]) {
    painter.show({ width: 10, height: 10, scale: 1, isRunning: false, customerEm: 0, streams: [{ key: color, perSecond: 20, isRequest: true, legs: [{ points: [[0, 0], [5, 0]], color, mood: "calm" }] }] });
    assert.deepEqual([...new Set(colors)], [color]);
  }
  assert.equal(frames, 0);
});

test("the caption doesn't blame an app for a pod that is Unknown after a reboot", () => {
  const happened = (status) => sceneOf(lab([...SHOP, pod("film-a", "worker-3", { status, ready: false })])).caption.happened;
  assert.match(happened("CrashLoopBackOff"), /film keeps failing/);
  assert.doesNotMatch(happened("Unknown"), /keeps failing/);
});

test("a lesson's Deployment is only last seen while the control plane has no power, even without explanations", () => {
  const setup = setupOfFigures([["stage", "control-plane", "deployments"]]);
  const count = (role) => wordsOf(workloadOf(sceneOf(plane([role], false), { setup, explains: false }), "web").lines).join();
  assert.match(count("down"), /last seen/);
  assert.doesNotMatch(count("follower"), /last seen/);
});

test("a rollout that keeps the image counts its old pods", () => {
  const store = lab(SHOP);
  store.table("workload")["default/Deployment/web"].updated = 1;
  assert.equal(sceneOf(store).caption.happened, "web is rolling out a change. Old pods left: 1.");
});

const lessonScene = (store, figures, options) => sceneOf(store, { setup: setupOfFigures(figures.map((each) => each.split(" "))), ...options });

test("a step about one app draws only its pods, with nothing but their names", () => {
  const demo = pod("demo", "worker-3", { owner: "", labels: { app: "pay" } });
  const { rows, traffic, caption } = lessonScene(lab([...SHOP, demo]), ["workers pay", "traffic pay"], { hasCaption: false });
  assert.deepEqual(rows.flatMap(({ blocks }) => blocks.map(({ name, detail }) => [name, detail])), [["pay", undefined], ["demo", undefined]]);
  assert.deepEqual(traffic.services.map(({ details }) => details), [[]]);
  assert.equal(caption, undefined);
});

test("pods that are left out still take up their room", () => {
  const { rows, isAboutSizes } = lessonScene(lab(SHOP), ["stage workers alone widths pay"]);
  assert.ok(isAboutSizes);
  assert.deepEqual([rows[1].system, rows[1].figures], [{ size: 400, text: "other" }, []]);
});

test("a lesson names a stopped kubelet only while it explains", () => {
  const store = lab(SHOP);
  store.table("machine")["worker-1"].stopped = ["kubelet"];
  const worker = (figure, explains) => JSON.stringify(lessonScene(store, [figure], { explains }).rows[0]);
  for (const figure of ["workers", "control-plane paths web"]) {
    assert.equal(worker(figure, false), JSON.stringify(lessonScene(lab(SHOP), [figure], { explains: false }).rows[0]));
    assert.match(worker(figure, true), /kubelet stopped/);
  }
});

test("requests that find no ingress controller never travel to a Service, in any shape", () => {
  const scene = { rows: [], traffic: { services: [{ key: "web", entrance: "ingress" }], flows: [{ source: "web", outcome: "failed", rate: 9, at: "ingress" }], piles: [] } };
  const ends = { street: rect(1, 1, 7, 7), "post web": rect(17, 23, 0.2, 2), ingress: rect(10, 14, 3, 3), workers: rect(30, 0, 36, 32), "service web": rect(16, 20, 7, 3) };

  for (const shape of ["wide", "stacked", "tight"]) {
    const [{ street, lane }] = planRoads(scene, { shape, hasRoads: true }, ends).routes;
    assert.ok(street.length > 1 && [...street, ...lane].every(([x]) => x <= ends.ingress.right), shape);
  }
});

test("a taint keeps its key's prefix, so that a key without one looks different", () => {
  const store = lab(SHOP);
  store.tables.node["worker-1"].taints = ["node.kubernetes.io/out-of-service:NoExecute", "out-of-service:NoExecute"];

  const tags = sceneOf(store).rows[0].tags.filter(({ term }) => term === "taint");

  assert.deepEqual(wordsOf(tags), ["Taint: node.kubernetes.io/out-of-service", "Taint: out-of-service"]);
});

test("the caption explains an autoscaler's decision, unless an outage ended after it", () => {
  const params = { autoscaler: "web", new: "2", metric: "memory", used: "64%", goal: "30%" };
  const story = { 1: { at: NOW - 5_000, subject: "Deployment/default/web", reason: { key: "autoscaler-scales", params } } };
  const caption = (end) => {
    const tables = { ...withFacts(lab(SHOP).tables), story, outage: { 1: { start: 2, end, nodes: [], hurt: {}, failed: 9, failing_ms: 1_000 } } };
    return buildScene({ store: withTables(lab(SHOP), tables), setup: WHOLE_LAB, explains: true }).caption;
  };

  assert.equal(caption(NOW - 9_000).happened, "The autoscaler has scaled web to 2.");
  assert.equal(caption(NOW - 9_000).next, "It saw memory at 64%, with a target of 30%.");
  assert.match(caption(NOW - 1_000).happened, /have recovered/);
});

test("a control plane node that's joining doesn't look broken", () => {
  const store = lab(SHOP);
  store.tables.machine["cp-2"] = { ...store.tables.machine["cp-1"], stopped: ["etcd", "kube-apiserver"], joining: true };
  const { level, lines } = sceneOf(store).plane.members[1];

  assert.deepEqual([level, wordsOf(lines)], ["warn", ["Joining"]]);
});

test("a sign names its namespace only if another Service has the same name", () => {
  const store = lab([pod("web-a", "worker-1")]);
  const web = store.tables.service["default/web"];
  const namesOf = (...keys) => {
    const service = Object.fromEntries(keys.map((key) => [key, { ...web, ns: key.split("/")[0], name: key.split("/")[1] }]));
    const route = Object.fromEntries(keys.map((key) => [key, { ...store.tables.route.web, service: key }]));
    return sceneOf(withTables(store, { service, route })).traffic.services.map(({ name }) => name).sort();
  };

  assert.deepEqual(namesOf("billing/invoices-api"), ["invoices-api"]);
  assert.deepEqual(namesOf("a/web", "b/web"), ["a/web", "b/web"]);
});

test("scaling names only the workers on which the app's pods really run", () => {
  const store = lab([pod("pay-a", "worker-1"), pod("pay-b", "worker-2"), pod("pay-c", "worker-3", { deleting: 5 })], { dead: "worker-2" });
  const tables = withFacts(store.tables);

  const text = describeScaled({ table: (name) => tables[name] ?? {} }, tables.workload["default/Deployment/pay"]);

  assert.match(text, /The pods are on worker-1\.$/);
});

test("the caption says that a crash loop comes from running out of memory", () => {
  const store = lab([...SHOP, pod("film-a", "worker-3", { status: "CrashLoopBackOff", ready: false })]);
  const [symptom, reason] = [{ key: "symptom-status", params: { status: "OOMKilled" } }, { key: "problem-oom-limit", params: {} }];
  store.tables.problem = { film: { at: "workload", level: "bad", app: "default/Deployment/film", service: "", symptom, reason, object: { kind: "Pod", key: "default/film-a" } } };
  assert.match(sceneOf(store).caption.happened, /film keeps running out of memory and getting OOMKilled/);
});

test("the caption says to delete a StatefulSet's pod that a rollback left on the bad image", () => {
  const workload = "default/StatefulSet/db";
  const store = lab([...SHOP, pod("db-0", "worker-3", { workload, owner: "StatefulSet/db", image: "db:2", status: "CrashLoopBackOff", ready: false })]);
  const { "default/Deployment/db": row, ...others } = store.tables.workload;
  store.tables.workload = { ...others, [workload]: { ...row, kind: "StatefulSet", updated: 0 } };
  assert.match(sceneOf(store).caption.next, /db-0 still has the old image.*delete the pod/);
});
