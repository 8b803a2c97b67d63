import { test } from "node:test";
import assert from "node:assert/strict";
import { describeCommand } from "../../static/js/state/commands.js";

test("a describe command names the namespace only if it isn't the default", () => {
  assert.equal(describeCommand("Pod", "default/web"), "kubectl describe pod web");
  assert.equal(describeCommand("Secret", "blog/db"), "kubectl describe secret db -n blog");
  assert.equal(describeCommand("Node", "worker-1"), "kubectl describe node worker-1");
});

test("a name with shell syntax stays one word", () => {
  assert.equal(describeCommand("ClusterRole", "it's; power-off cp-1"), "kubectl describe clusterrole 'it'\\''s; power-off cp-1'");
});
