import assert from "node:assert/strict";
import { test } from "node:test";

import { belief } from "../../static/js/state/belief.js";

const WELL = { ready: "True", heartbeat: null };

function a_state({ node = WELL, pods = {}, fault = null, up = 3 } = {}) {
  const tables = {
    machine: { "cp-1": { role: "control-plane" }, "worker-1": { role: "worker" }, "worker-3": { role: "worker" } },
    node: { "cp-1": WELL, "worker-1": WELL, "worker-3": node },
    member: Object.fromEntries([1, 2, 3].map((n) => [`cp-${n}`, { role: n <= up ? "follower" : "down" }])),
    pod: pods,
    clocks: fault ? { fault } : {},
  };
  return { table: (name) => tables[name] ?? {} };
}

const FAULT = { machine: "worker-3", fault_at: 10_000, not_ready_at: null };

test("nothing is wrong as long as all workers are heard", () => {
  assert.deepEqual(belief(a_state(), 0), { said: "all 2 workers responding", tone: "", still: "" });
});

test("a silent node counts as Ready until somebody says otherwise", () => {
  const { said, still } = belief(a_state({ node: { ready: "True", heartbeat: 3_000 }, fault: FAULT }), 20_000);

  // Counted from the fault: that nothing came between two heartbeats before it is no news.
  assert.equal(said, "worker-3 silent for 10\u00a0s");
  assert.equal(still, "still listed as Ready");
  assert.equal(belief(a_state({ node: { ready: "True", heartbeat: 3_000 }, fault: FAULT }), 20_000, true).still, "still Ready");
});

test("several nodes count as silent when a heartbeat of theirs is missing", () => {
  const state = a_state({ node: { ready: "True", heartbeat: 3_000 } });
  state.table("node")["worker-1"] = { ready: "True", heartbeat: 3_000 };

  assert.equal(belief(state, 10_000).said, "all 2 workers responding");
  assert.equal(belief(state, 20_000).said, "2 workers not responding");
});

test("a node that says itself that it is not ready is not silent", () => {
  const { said, tone } = belief(a_state({ node: { ready: "False", heartbeat: null } }), 20_000);

  assert.deepEqual([said, tone], ["worker-3 isn’t ready", ""]);
});

test("without a quorum it is said which machine is on its way back", () => {
  const state = a_state({ up: 1 });
  state.table("machine")["cp-1"].power = "booting";

  assert.equal(belief(state, 0).said, "waiting for cp-1 to start");
});

test("a node whose pods were all given up is given up", () => {
  const node = { ready: "Unknown", heartbeat: 3_000 };
  const pod = (deleting) => ({ node: "worker-3", deleting });
  const said = (...pods) => belief(a_state({ node, pods: { ...pods }, fault: { ...FAULT, not_ready_at: 60_000 } }), 400_000).said;

  assert.equal(said(pod(null), pod(380_000)), "worker-3 silent for 6\u00a0min\u00a030\u00a0s");
  assert.equal(said(pod(380_000), pod(380_000)), "evicted pods on worker-3");
});

test("without a quorum nobody decides anything", () => {
  assert.equal(belief(a_state({ up: 1 }), 0).said, "1 of 3 up: can’t make changes");
  assert.equal(belief(a_state({ up: 0 }), 0).said, "0 of 3 up: can’t make changes");
  // Where there is little room, its dots show how many answer.
  assert.equal(belief(a_state({ up: 0 }), 0, true).said, "can’t make changes");
});
