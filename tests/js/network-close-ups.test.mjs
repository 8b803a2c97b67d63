// What a Service's and the Ingress's close-ups say, and what they keep back.

import assert from "node:assert/strict";
import { test } from "node:test";

import { routesInto } from "../../static/js/state/ingresses.js";
import * as ingress from "../../static/js/views/close-ups/ingress-model.ts";
import * as service from "../../static/js/views/close-ups/service-model.ts";

const storeOf = (tables) => ({ table: (name) => tables[name] ?? {} });
const rule = (path, name, type = "Prefix") => ({ host: "shop.local", path, path_type: type, service: name, port: 80 });
const route = (path, name) => ({ host: "shop.local", path, service: `default/${name}`, rps: 100_000, slow: 0, failed: {} });
const row = (...rules) => ({ rules, tls: {}, served: true, canary: null });
const backend = { ports: [80], endpoints: ["default/a"] };
const shop = (type) =>
  storeOf({
    ingress: { "default/shop": row(rule("/", "web"), rule("/cart", "cart", type)), "default/hello": row(rule("/hello", "hello")) },
    service: { "default/web": backend, "default/cart": backend },
    route: { "shop.local/": route("/", "web"), "shop.local/cart": route("/cart", "cart") },
  });

test("an address gets the longest Prefix of whole segments, and passes an Exact rule by", () => {
  const claim = (type, path) => ingress.claimOf(shop(type), ingress.describeDoor(shop(type), new URL(`http://shop.local${path}`)), true).claim;

  assert.equal(claim("Prefix", "/cart/42"), "/cart is the longest match, so this customer goes to cart.");
  assert.equal(claim("Prefix", "/carts"), "The / rule sends this customer to the web Service.");
  assert.equal(claim("Exact", "/cart/42"), "/cart is Exact, so this customer gets the / rule.");
});

test("an unused Ingress gets none of its host's traffic", () => {
  assert.deepEqual(ingress.measureRules(shop()).map(({ path, rps }) => [path, rps]), [["/", 100], ["/cart", 100], ["/hello", 0]]);
  assert.deepEqual(routesInto(shop(), "default/hello"), []);
});

test("a Service's cause is only named while the picture explains", () => {
  const pod = { name: "deal", ns: "default", app: "deal", labels: { app: "deal" }, ports: [8080], ready: true, deleting: null };
  const deal = { selector: { app: "deal" }, endpoints: ["default/deal"], ports: [80], target_ports: [80] };
  const claim = (explains, change) =>
    service.claimOf(storeOf({ pod: { "default/deal": pod }, service: { "default/deal": { ...deal, ...change } } }), "default/deal", explains).claim;
  const typo = { selector: { app: "dael" }, endpoints: [] };

  assert.match(claim(true), /port 80, where its pods don’t listen/);
  assert.match(claim(true, typo), /No pod is labeled app=dael/);
  assert.deepEqual([claim(false), claim(false, typo)], ["The name deal leads to 1 pod.", "The name deal leads to no pod."]);
});

test("a pod only counts as a replacement once it's an endpoint, and an older sibling never does", () => {
  const pod = (name, ip, more) => [`default/${name}`, { name, ip, ns: "default", app: "deal", workload: "deal", labels: { app: "deal" }, ports: [], ready: true, deleting: null, ...more }];
  const storeWith = (...pods) => {
    const endpoints = pods.filter(([, { ready }]) => ready).map(([key]) => key);
    return storeOf({ pod: Object.fromEntries(pods), service: { "default/deal": { selector: { app: "deal" }, endpoints, target_ports: [80] } } });
  };
  const sibling = pod("sibling", "10.244.1.3");
  let turnover;

  const claims = [[pod("old", "10.244.1.2"), sibling], [sibling], [sibling, pod("new", "10.244.1.4", { ready: false })], [sibling, pod("new", "10.244.1.4")]].map((pods) => {
    turnover = service.followTurnover(storeWith(...pods), "default/deal", turnover);
    return service.claimOf(storeWith(...pods), "default/deal", true, turnover).claim;
  });

  assert.deepEqual(claims.map((claim) => claim.includes("a new IP")), [false, false, false, true]);
  assert.deepEqual([turnover.former.name, turnover.successor.name], ["old", "new"]);
});
