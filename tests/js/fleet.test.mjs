import assert from "node:assert/strict";
import { test } from "node:test";

import { describeWorker, findWorker, problems, standings } from "../../static/js/cluster/fleet.ts";
import { colorsByMark } from "../../static/js/views/fleet/colors.ts";
import { layOut, neighbor, workerAt } from "../../static/js/views/fleet/layout.ts";
import { captionOf } from "../../static/js/views/stage/caption/caption.ts";
import { buildTraffic } from "../../static/js/views/stage/model/traffic.ts";
import { WHOLE_LAB } from "../../static/js/views/stage/view.ts";
import { isMany } from "../../static/js/cluster/size.ts";

const zones = (...counts) => counts.map((count, i) => ({ name: "abc"[i], workers: Array.from({ length: count }, (_, n) => `worker-${n * 3 + i + 1}`) }));

for (const [width, height] of [[840, 520], [1500, 900], [380, 560]]) {
  for (const counts of [[4, 4, 4], [34, 33, 33], [67, 33], [900, 60, 40], [334, 333, 333], [1667, 1667, 1666]]) {
    test(`in ${width} by ${height} ${counts.join(" + ")} workers have places of their own, and are found there`, () => {
      const layout = layOut(zones(...counts), { width, height }, 16);

      for (const name of zones(...counts).flatMap(({ workers }) => workers)) {
        const tile = layout.tiles.get(name);
        assert.ok(tile.x >= 0 && tile.x + tile.width <= width && tile.y >= 0 && tile.y + tile.height <= height && tile.height > 2, name);
        assert.equal(workerAt(layout, tile.x + tile.width / 2, tile.y + tile.height / 2), name);
      }
    });
  }
}

test("arrows lead to every worker, from one zone into the next", () => {
  const layout = layOut(zones(34, 33, 33), { width: 840, height: 520 }, 16);
  const seen = new Set(["worker-50"]);
  for (const name of seen) {
    for (const key of ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"]) seen.add(neighbor(layout, name, key) ?? name);
  }

  assert.equal(seen.size, 100);
});

/** A lab of `count` workers, with overrides for some of them. */
function lab(count, overrides = {}, more = {}) {
  const tables = { machine: {}, node: {}, tile: {}, lost: {}, census: { pods: { r: count * 3 } }, settings: { lab: { opened: 0 } }, ...more };
  for (let i = 1; i <= count; i += 1) {
    const name = `worker-${i}`;
    tables.machine[name] = { role: "worker", zone: "abc"[i % 3], power: "on", cut: false, ...overrides[name]?.machine };
    tables.node[name] = { ready: "True", heartbeat: null, unschedulable: false, ...overrides[name]?.node };
    tables.tile[name] = { pods: overrides[name]?.pods ?? "rrr" };
  }
  return { table: (name) => tables[name] ?? {} };
}

test("twelve workers are drawn, and more of them are tiles", () => {
  assert.deepEqual([isMany(lab(12)), isMany(lab(13))], [false, true]);
});

test("the one broken worker among a thousand stands first", () => {
  const state = lab(1000, { "worker-700": { node: { ready: "Unknown" } }, "worker-3": { pods: "rf." } });

  const found = problems(state);

  assert.deepEqual(found.map(({ name, tone }) => [name, tone]), [["worker-700", "lost"], ["worker-3", "failing"]]);
  assert.equal(describeWorker(standings(state).find(({ name }) => name === "worker-3")), "worker-3, zone a, pods failing, 2 pods: Ready 1, Failing 1");
});

test("a worker that only looks for another API server isn't silent", () => {
  const standing = (lost) => standings(lab(1, { "worker-1": { node: { heartbeat: 50_000 } } }, { lost }))[0].standing;

  assert.deepEqual([standing({}), standing({ "worker-1": { fault: "kubelet" } })], ["well", "silent"]);
});

test("how workers stand is not worked out again while nothing has changed", () => {
  const state = lab(1000);

  assert.equal(standings(state), standings(state));
});

test("a worker is found by its name, by its number, and by a part of it", () => {
  const named = (typed) => findWorker(zones(34, 33, 33).flatMap(({ workers }) => workers), typed) ?? null;

  assert.deepEqual(["worker-50", "5", "Worker-9", "r-77", "zzz", ""].map(named), ["worker-50", "worker-5", "worker-9", "worker-77", null, null]);
});

test("of a zone that is lost one line tells", () => {
  const dark = Object.fromEntries(Array.from({ length: 999 }, (_, i) => [`worker-${i + 1}`, (i + 1) % 3 ? {} : { machine: { power: "off" } }]));

  const [first, ...rest] = problems(lab(999, dark));

  assert.equal(first.title, "Zone a: 333 workers");
  assert.equal(rest.length, 0);
});

test("a pod has its workload's color, unless two workloads share a mark", () => {
  const colors = (...names) => colorsByMark(lab(13, {}, { workload: Object.fromEntries(names.map((name) => [`default/Deployment/${name}`, { ns: "default", name }])) }));

  assert.deepEqual(colors("web", "cart"), { Y: "app-0", V: "app-1" });
  assert.deepEqual(colors("web", "wgb"), { Y: "app-system" });
});

test("the Ingress and the Services look healthy although their pods have no rows", () => {
  const store = lab(13, {}, {
    ingress: { "default/shop": { rules: [] } },
    service: { "default/web": { name: "web", lane: 0, listed: 600 } },
    workload: { controller: { ns: "ingress-nginx", ready: 2 } },
  });

  const { ingress, services } = buildTraffic({ store, setup: WHOLE_LAB, explains: true });

  assert.deepEqual([ingress.badge, services[0].badge], [undefined, undefined]);
});

test("among many Services, the picture keeps the latest ones that the user added", () => {
  const created = { web: 0, cart: 0, pay: 0, db: 0, cache: 0, a: 10, b: 20, c: 30, d: 40 };
  const service = Object.fromEntries(Object.entries(created).map(([name, at]) => [`default/${name}`, { name, lane: 0, listed: 1, created: at }]));
  const store = lab(13, {}, { service, settings: { lab: { opened: 5 } } });

  const { services } = buildTraffic({ store, setup: WHOLE_LAB, explains: true });

  assert.deepEqual(services.map(({ name }) => name), ["web", "cache", "cart", "db", "b", "c", "d"]);
});

test("the caption counts the Pending pods that have no rows", () => {
  const store = lab(13, {}, { census: { pods: { u: 400 } }, pod: { a: { node: "", deleting: null, phase: "Pending", unfit: true } } });

  assert.equal(captionOf(store).happened, "400 pods are Pending.");
});
