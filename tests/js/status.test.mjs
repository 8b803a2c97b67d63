import assert from "node:assert/strict";
import { test } from "node:test";

import { appColor } from "../../static/js/cluster/color.ts";
import { nodeStatus } from "../../static/js/cluster/status.ts";

const lab = (tables) => ({ table: (name) => tables[name] ?? {} });

test("a node that just lost power is off and still listed as Ready", () => {
  const { look, real, recorded } = nodeStatus(lab({ machine: { a: { power: "off" } }, node: { a: { ready: "True" } } }), "a");

  assert.deepEqual([look, real.text, recorded.text], ["off", "powered off", "listed as Ready"]);
});

test("an app has the color of the Service that selects it, in its own namespace", () => {
  const store = lab({ service: { "shop/front": { ns: "shop", name: "front", selector: { tier: "web" }, lane: 7 } } });

  assert.equal(appColor(store, { ns: "shop", app: "web", labels: { tier: "web" } }), "var(--app-7)");
  assert.notEqual(appColor(store, { ns: "other", app: "web", labels: { tier: "web" } }), "var(--app-7)");
});

test("pods without a workload share a color if they share an app label", () => {
  const bare = (name, app) => ({ ns: "default", name, app: name, workload: "", labels: { app }, created: 0 });
  const pods = [{ ...bare("cart", "cart"), workload: "default/Deployment/cart" }, bare("cart-demo", "cart"), bare("cart-b2xkq", "test"), bare("cart-zt9lm", "test")];
  const tables = { pod: { ...pods }, service: { "default/cart": { ns: "default", name: "cart", selector: { app: "test" }, lane: 1 } } };
  const [cart, demo, first, second] = pods.map((pod) => appColor({ table: (name) => tables[name] }, pod));

  assert.equal(demo, cart);
  assert.equal(first, second);
  assert.notEqual(first, cart);
});
