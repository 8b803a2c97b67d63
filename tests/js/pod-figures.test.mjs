// What the `pod` and `service` figures draw for some pods.

import assert from "node:assert/strict";
import { test } from "node:test";

import { draw as drawPods } from "../../static/js/figures/pod.js";
import { draw as drawService } from "../../static/js/figures/service.js";

const CONTAINERS = [{ name: "page", ports: [8080] }, { name: "tickets", ports: [9000] }];

const pod = (name, app, fields = {}) => ({
  name, app, ns: "default", workload: name === app ? "" : `default/Deployment/${app}`, node: "worker-1", phase: "Running", status: "Running",
  ready: true, created: 0, deleting: null, labels: {}, services: [], ports: [], containers: CONTAINERS, ...fields,
});

function viewOf(pods, sentRequest) {
  const tables = {
    pod: Object.fromEntries(pods.map((each) => [`default/${each.name}`, each])),
    app: { ...pods.map(({ app }) => ({ name: app, is_workload: true, containers: CONTAINERS })) },
  };
  return { store: { table: (name) => tables[name] ?? {}, sentRequest }, light: [] };
}

/** Return the props of everything in a drawing. */
const partsOf = (node) => (Array.isArray(node) ? node.flatMap(partsOf) : node?.props ? [node.props, ...partsOf(node.props.children)] : []);

/** Draw a call from web's `tickets` container, and return its arrow's ends in percent of the row, or null. */
function arrowOf(names, call) {
  const view = viewOf(names.map((name) => pod(name, name.split("-")[0])), { sender: "default/web-a", container: "tickets", host: "10.0.0.2", code: 200, ...call });
  const arrow = partsOf(drawPods(view, "web", "raffle", "calls")).find((part) => /ward$/.test(part.class));
  if (!arrow) return null;
  const [left, width] = arrow.style.match(/[\d.]+/g).map(Number);
  return [left, left + width];
}

test("an arrow between pods goes from the calling container to the one that listens on the port", () => {
  assert.deepEqual(arrowOf(["web-a", "raffle-a"], { receiver: "default/raffle-a", port: 8080 }), [37.5, 62.5]);
  assert.deepEqual(arrowOf(["web-a", "raffle-a"], { receiver: "default/raffle-a", port: 9000 }), [37.5, 87.5]);
});

test("a container that calls itself gets a loop below it", () => {
  const [left, right] = arrowOf(["web-a"], { receiver: "default/web-a", host: "localhost", port: 9000 });

  assert.ok(left > 50 && left < 75 && right > 75);
});

test("pods with too many containers for one row wrap, and get no arrow", () => {
  const names = ["web-a", "raffle-a", "raffle-b"];
  const row = partsOf(drawPods(viewOf(names.map((name) => pod(name, name.split("-")[0]))), "web", "raffle")).find((part) => part.class === "cards");

  assert.equal(row.style, "");
  assert.equal(arrowOf(names, { receiver: "default/raffle-a", port: 9000 }), null);
});

test("only a generated name is drawn as an app and a suffix", () => {
  const relabeled = "gift-7d9c5b6f4-zt9lm";
  const view = viewOf([pod("gift-7d9c5b6f4-b2xkq", "gift"), pod(relabeled, relabeled), pod("gift-test", "gift-test")]);
  const cards = partsOf(drawService(view, "gift", "labels")).filter(({ size }) => size === "card");

  assert.deepEqual(cards.map(({ name, detail }) => [name, detail]), [["gift", "b2xkq"], ["gift", "zt9lm"], ["gift-test", ""]]);
});
