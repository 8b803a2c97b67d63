// What the close-ups of a pod and a Deployment show, in cases that the narration's visits don't reach.

import assert from "node:assert/strict";
import { test } from "node:test";

import { countChoices, imageChoices, stacksOf, storeysOf } from "../../static/js/views/close-ups/deployment-model.ts";
import { callOf, claimOf, helperChoices, openPodsOf, successorOf } from "../../static/js/views/close-ups/pod-model.ts";
import { parse } from "../../static/js/views/figures/parse.ts";

const WEB = "default/Deployment/web";
const storeOf = (tables) => ({ table: (name) => tables[name] ?? {} });
const pod = (name, more) => ({ name, app: "web", workload: WEB, node: "worker-1", created: 1, deleting: null, state: "ok", ip: "10.244.1.2", image: "web:1", containers: [], ...more });
const containers = [{ name: "page", ports: [8080], started: 1 }, { name: "tickets", ports: [9000], started: 1 }];
const call = (more) => callOf({ sender: "web", container: "page", host: "10.244.1.2", code: 200, ...more }, [{ key: "web", containers }, { key: "raffle", containers }]);

test("a call ends at the container that listens on its port, and only leaves its pod for another", () => {
  const paths = [call({ receiver: "raffle", port: 8080 }), call({ receiver: "web", port: 9000 }), call({ receiver: "", host: "localhost", port: 9000, code: 0 })];

  assert.deepEqual(paths.map(({ to, isLocal }) => [to, isLocal]), [[["raffle", "page"], false], [["web", "tickets"], true], [undefined, true]]);
});

test("a volume is only called shared if every container mounts it, and never while a question is open", () => {
  const keyWith = (mounts, options) => claimOf([{ pod: pod("web"), count: 1, containers, volumes: [{ mounts }] }], options).key;
  const both = { page: "/a", tickets: "/b" };

  assert.deepEqual([keyWith(both), keyWith({ page: "/a" }), keyWith(both, { explains: false })], ["volume", "address", "plain"]);
});

test("twelve pods that look alike share one drawing, which knows their nodes", () => {
  const pods = Object.fromEntries(Array.from({ length: 12 }, (_, i) => [`p${i}`, pod(`p${i}`, { node: `worker-${i % 2}` })]));

  assert.deepEqual(openPodsOf(storeOf({ pod: pods }), ["web"]).map(({ count, nodes }) => [count, nodes.length]), [[12, 2]]);
});

test("an app stays in a crowded picture while all of its pods are stopping", () => {
  const stopping = [0, 1, 2].map((i) => [`w${i}`, pod(`w${i}`, { deleting: 5 })]);
  const pods = { ...Object.fromEntries(stopping), cart: pod("cart", { app: "cart" }) };

  assert.deepEqual(openPodsOf(storeOf({ pod: pods }), ["web", "cart"]).map(({ app, count }) => [app, count]), [["web", 3], ["cart", 1]]);
});

test("two pods with three containers each leave no room for mount paths, so only the newer is drawn", () => {
  const inside = { containers: [...containers, { name: "prize" }], volumes: [] };
  const tables = { pod: { old: pod("old", { ready: true }), fresh: pod("fresh", { created: 2 }) }, inside: { old: inside, fresh: inside } };

  assert.deepEqual(openPodsOf(storeOf(tables), ["web"], true).map(({ key }) => key), ["fresh"]);
});

test("the close-up follows a new pod once its own is stopping or out of date, but never an older sibling", () => {
  const follow = (old, template, fresh = {}) =>
    successorOf(storeOf({ pod: { old, sibling: pod("a"), fresh: pod("b", fresh) }, workload: { [WEB]: { containers: template } } }), { ...old, key: "old" }, ["old", "sibling"])?.key;

  assert.equal(follow(pod("old"), ["web"]), undefined);
  assert.equal(follow(pod("old", { deleting: 5 }), ["web"]), "fresh");
  assert.equal(follow(pod("old"), ["web", "logs"], { containers }), "fresh");
});

test("the lever leaves a bare pod, and someone else's logs container, alone", () => {
  const row = { kind: "Deployment", ns: "default", name: "web", containers: ["web", "logs"], images: ["web:1", "fluent-bit"] };

  assert.deepEqual([WEB, ""].map((key) => helperChoices(storeOf({ workload: { [WEB]: row } }), key)), [[], []]);
});

test("a Deployment's levers name its namespace, and always offer its own count and version", () => {
  const row = { ns: "billing", name: "api", wanted: 9, containers: ["app"], images: ["shop.local/web:1.2"] };
  const chosen = (choices) => choices.find(({ isOn }) => isOn).line;

  assert.equal(chosen(countChoices(row, 1)), "kubectl scale deployment api -n billing --replicas=9");
  assert.equal(chosen(imageChoices(row)), "kubectl set image deployment/api -n billing app=shop.local/web:1.2");
  assert.deepEqual(imageChoices({ ...row, images: ["example.com/own:1"] }), []);
});

test("pods on twelve workers fit on four floors, and none is left out", () => {
  const workers = Array.from({ length: 12 }, (_, i) => `worker-${i}`);
  const storeys = storeysOf(workers, workers.map((node) => pod(node, { node })));

  assert.deepEqual(storeys.map(({ pods }) => stacksOf(pods, 3).map(({ length }) => length)), [[1], [1], [1], [9]]);
});

test("the stage's layers for a Deployment, and the workers beside one, are drawn by its close-up", () => {
  assert.deepEqual(parse(["stage workers customers control-plane deployments template replicasets web"]).flat(), [["deployment", "web", "replicasets", "customers"]]);
  assert.deepEqual(parse(["deployment web stored", "workers search"]).flat(), [["deployment", "web", "stored", "search"]]);
});
