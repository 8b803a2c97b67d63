import assert from "node:assert/strict";
import { test } from "node:test";

import { isLed, matchRule } from "../../static/js/state/ingresses.js";

test("only a service that a rule names has a way from the users", () => {
  const ingress = { "default/shop": { rules: [{ service: "web" }, { service: "pay" }] } };
  const state = { table: () => ingress };

  assert.equal(isLed(state, "default/pay"), true);
  assert.equal(isLed(state, "default/stock"), false);
  assert.equal(isLed(state, "other/pay"), false, "a rule leads to services of its own namespace");
});

test("a request matches the best host, and then the longest path", () => {
  const rules = [
    ["shop.local", "/", "Prefix", "web"], ["shop.local", "/cart", "Prefix", "cart"], ["shop.local", "/cart", "Exact", "exact"],
    ["raffle.local", "/raffle", "Prefix", "page"], ["*.local", "/", "Prefix", "wildcard"], ["", "/", "Prefix", "any"],
  ].map(([host, path, type, service]) => ({ host, path, path_type: type, service }));
  const serviceFor = (host, path) => matchRule(rules, host, path)?.service;

  assert.equal(serviceFor("shop.local", "/cart/items"), "cart");
  assert.equal(serviceFor("shop.local", "/cart"), "exact");
  assert.equal(serviceFor("shop.local", "/cartoon"), "web");
  assert.equal(serviceFor("raffle.local", "/"), undefined);
  assert.equal(serviceFor("blog.local", "/"), "wildcard");
  assert.equal(serviceFor("example.com", "/"), "any");
});
