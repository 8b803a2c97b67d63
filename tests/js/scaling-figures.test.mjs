import assert from "node:assert/strict";
import { test } from "node:test";

import { describeAssumption } from "../../static/js/cluster/autoscaling.ts";
import { countRequests, reviewSetup } from "../../static/js/views/figures/report-model.ts";
import { claimOf, entranceLine, metricOf, resultOf, scalingOf, statusOf, switchLines } from "../../static/js/views/close-ups/scaling-model.ts";

const WORKLOAD = "default/Deployment/shop";
const storeOf = (tables) => ({ table: (name) => tables[name] ?? {} });
const cpu = { metric: "cpu", type: "Resource", percent: true, target: 50, replicas: 5 };

test("the autoscaler only claims to hold back while fewer pods would do", () => {
  const scaling = { autoscaler: { held_until: 60_000, min: 1, max: 6, next_at: null }, pods: Array(5).fill(["", { cpu: 100 }]) };

  assert.match(statusOf(scaling, { ...cpu, replicas: 3 }, 0, true), /won’t scale down/);
  assert.doesNotMatch(statusOf(scaling, cpu, 0, true), /won’t scale down/);
});

test("the headline gives the usage, and why the count stays below the target", () => {
  const live = [{ ...cpu, measured: 42, replicas: 6, unready: 0, missing: 0 }];
  const scaling = { key: WORKLOAD, autoscaler: { live, min: 2, max: 10 }, wanted: 6, ready: 6, pods: [] };

  const { text } = claimOf(storeOf({ quorum: { etcd: { has: true } } }), scaling, metricOf(scaling), true);

  assert.equal(text, "CPU is 42%, below the target, but too high to remove a pod.");
});

test("an autoscaler at its minimum doesn't count down", () => {
  const scaling = { autoscaler: { held_until: 60_000, min: 4, max: 6, next_at: null }, pods: Array(4).fill(["", { cpu: 100 }]) };

  assert.deepEqual(statusOf(scaling, { ...cpu, replicas: 2 }, 0, true), "The minimum is 4 pods.");
});

test("the bars follow the metric that asks for the most pods", () => {
  const pod = { cpu: 400, cpu_now: 100, memory: 200 };
  const label = (other) => {
    const metric = metricOf({ autoscaler: { live: [cpu, { ...cpu, ...other }], memory: { a: 150 } }, rate: { pods: [["a", 70_000]] } });
    return metric.format(metric.usageOf("a", pod));
  };

  assert.equal(label({ metric: "memory", replicas: 4 }), "25%");
  assert.equal(label({ metric: "memory", replicas: 6 }), "75%");
  assert.equal(label({ metric: "http_requests_per_second", type: "Pods", percent: false, target: 40_000, replicas: 7 }), "70");
  assert.equal(label({ metric: "queue_length", type: "External", percent: false, replicas: 7 }), "25%");
});

test("the report adds the requests since the counters were last updated", () => {
  const store = storeOf({
    totals: { users: { at: 1_000, ok: 100, slow: 5, failed: { "connect-timeout": 30 } } },
    route: { "shop.local/": { rps: 30_000, ok: 10_000, slow: 0, failed: { overloaded: 20_000 } } },
  });

  assert.deepEqual(countRequests(store, 3_000),
    { ok: 120, slow: 5, lost: 70, total: 195, rps: 30, causes: [["overloaded", 40], ["connect-timeout", 30]] });
});

test("the report's advice fits the cause and the setup", () => {
  const advice = (cause, wanted, autoscaler) => reviewSetup(
    storeOf({ workload: { [WORKLOAD]: { wanted } }, autoscaler: autoscaler && { shop: { workload: WORKLOAD, ...autoscaler } } }),
    "shop", { causes: cause ? [[cause, 1]] : [] }).map((row) => row.advice).filter(Boolean).join(" ");

  assert.equal(advice("", 1), "");
  assert.match(advice("no-endpoints", 1), /^Run more than one/);
  assert.match(advice("no-endpoints", 3), /^Spread the pods/);
  assert.match(advice("overloaded", 2), /^Run enough pods to handle the peak.* Add one/);
  assert.match(advice("overloaded", 4, { min: 2, max: 4 }), /^It reached its maximum/);
  assert.match(advice("overloaded", 9, { min: 2, max: 10 }), /^It needs time/);
});

test("the autoscaler names the range in which it changes nothing", () => {
  const scaling = { autoscaler: { min: 1, max: 6, next_at: null, sums: [] }, pods: Array(5).fill(["", { cpu: 100 }]) };

  assert.deepEqual(statusOf(scaling, { ...cpu, used: 53, kept: true }, 0, true), "Between 45% and 55%, nothing changes.");
});

test("the autoscaler explains why it chose fewer pods than the formula now calls for", () => {
  const last = { ...cpu, pods: 5, used: 117, replicas: 7 };
  const scaling = { autoscaler: { min: 1, max: 10, next_at: null, sums: [last] }, pods: Array(7).fill(["", { cpu: 100 }]) };

  assert.deepEqual(statusOf(scaling, { ...cpu, used: 107, replicas: 9 }, 0, true), "Measurements lag. The last check saw 117%, and chose 7.");
});

test("a missing CPU request is only named while the picture explains", () => {
  const scaling = { autoscaler: { next_at: null }, pods: [["default/web", { cpu: 0 }]] };
  const status = (explains) => statusOf(scaling, { metric: "cpu", trouble: "missing request" }, 0, explains);

  assert.match(status(true), /no CPU request/);
  assert.equal(status(false), "CPU usage: <unknown>");
});

test("the formula never ends below the minimum", () => {
  const sum = { exact: 4700, replicas: 5 };
  assert.deepEqual(resultOf(sum, 6), { replicas: 6, adjustment: "below minimum" });
  assert.deepEqual(resultOf(sum, 5), { replicas: 5, adjustment: "round up" });
});

test("a formula that differs from the measured usage says why", () => {
  assert.equal(describeAssumption({ ...cpu, measured: 121, used: 60, missing: 0, unready: 6 }),
    "Measured: 121%. 6 pods without metrics count as idle, which makes it 60%.");
});

test("an app that nobody has visited has a traffic lever, or the command that gives it one", () => {
  const service = { "default/shop": { ns: "default", name: "shop", ports: [80] } };
  const ingress = { "default/shop": { served: true, canary: null, rules: [{ host: "my.local", path: "/", service: "shop" }] } };
  const closed = storeOf({ service });

  assert.equal(scalingOf(storeOf({ service, ingress }), WORKLOAD).route, "my.local/");
  assert.equal(entranceLine(closed, scalingOf(closed, WORKLOAD)), "kubectl create ingress shop --rule='shop.local/*=shop:80'");
});

test("switching an autoscaler's metric keeps its range", () => {
  const { memory } = switchLines({ key: "billing/Deployment/api", wanted: 4, autoscaler: { name: "auto", min: 3, max: 7 } });

  assert.match(memory, /^kubectl delete hpa auto -n billing\nkubectl autoscale deployment api --memory=\d+% --min=3 --max=7 -n billing$/);
});
