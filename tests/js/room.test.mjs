import assert from "node:assert/strict";
import { test } from "node:test";

import { whatIsFull } from "../../static/js/cluster/scheduling.js";

const GIB = 2 ** 30;

const a_node = ({ cpu = 0, memory = 0 } = {}) => ({
  ready: "True", unschedulable: false,
  allocatable_cpu: 3_000, requested_cpu: cpu, allocatable_memory: 3.9 * GIB, requested_memory: memory * GIB,
});

function a_state(pod, ...nodes) {
  const named = (each) => Object.fromEntries(nodes.map((node, i) => [`worker-${i + 1}`, each(node)]));
  const tables = {
    pod: { "default/new": { node: "", deleting: null, phase: "Pending", created: 0, cpu: 100, memory: 0, ...pod } },
    node: named((node) => node),
    machine: named(() => ({ role: "worker", cpu: 3_000, memory: 4 * GIB })),
  };
  return { table: (name) => tables[name] ?? {} };
}

test("a pod that waits says what it needs, and what the node with most room has left", () => {
  const state = a_state({ cpu: 1_800 }, a_node({ cpu: 1_800 }), a_node({ cpu: 1_500 }));

  assert.equal(whatIsFull(state).word, "1.8 CPU needed, 1.5 free");
});

test("a pod that is larger than any machine is compared with a whole one", () => {
  const state = a_state({ memory: 6 * GIB }, a_node({ memory: 0.1 }));

  assert.equal(whatIsFull(state).word, "6 GiB memory needed, 4 per node");
});

test("nothing is full while one node has room", () => {
  assert.equal(whatIsFull(a_state({ cpu: 1_500 }, a_node({ cpu: 2_900 }), a_node({ cpu: 1_500 }))), null);
});
