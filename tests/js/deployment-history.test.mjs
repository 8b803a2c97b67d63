import assert from "node:assert/strict";
import { test } from "node:test";

import { latestDecision, rolloutActions } from "../../static/js/views/stage/model/deployment-history.ts";

const OPENED = 120_000;
const event = (at, key, pod, params) => ({ at, subject: `Pod/default/${pod}`, reason: { key, params } });
const act = (verb) => (at, pod, wanted, have) => event(at, `replicaset-${verb}`, pod, { replicaset: pod.replace(/-\w+$/, ""), wanted, have });
const [created, deleted] = [act("creates"), act("deletes")];
const storeWith = (...events) => ({ table: (name) => ({ settings: { lab: { opened: OPENED } }, story: { ...events } })[name] });
const cart = { name: "cart", groups: [{ name: "cart-new", revision: 2 }, { name: "cart-old", revision: 1, wanted: 0, pods: [] }] };

test("the latest decision has all of its pods, and none from earlier decisions or other Deployments", () => {
  const store = storeWith(created(130_000, "cart-new-a", 6, 3), created(140_000, "cart-new-b", 6, 3), created(140_010, "cart-new-c", 6, 3),
    created(140_020, "cart-api-new-d", 1, 0));

  const { verb, wanted, counted, pods } = latestDecision(store, cart, 141_000);

  assert.deepEqual([verb, wanted, counted, pods], ["created", 6, 3, ["cart-new-b", "cart-new-c"]]);
});

test("two quick decisions with the same numbers aren't added up", () => {
  const store = storeWith(created(140_000, "cart-new-a", 4, 3), created(140_300, "cart-new-b", 4, 3));

  assert.deepEqual(latestDecision(store, cart, 141_000).pods, ["cart-new-b"]);
});

test("the lab's setup, an old decision and a finished rollout leave the controller idle", () => {
  assert.equal(latestDecision(storeWith(created(70, "cart-new-a", 1, 0)), cart, OPENED), null);
  assert.equal(latestDecision(storeWith(created(130_000, "cart-new-a", 1, 0)), cart, 900_000), null);
  assert.equal(latestDecision(storeWith(deleted(130_000, "cart-old-a", 0, 1)), cart, 131_000), null);
});

test("a rollout lists its steps in order, without the scaling before or after it", () => {
  const store = storeWith(deleted(125_000, "cart-old-a", 1, 2), event(130_000, "rollout-begins", "", { deployment: "cart" }),
    created(130_050, "cart-new-c", 1, 0), deleted(138_000, "cart-old-b", 0, 1), event(138_050, "rollout-finished", "", { deployment: "cart" }),
    created(150_000, "cart-new-d", 2, 1));

  assert.deepEqual(rolloutActions(store, cart).map(({ verb, isNew }) => [verb, isNew]), [["created", true], ["deleted", false]]);
});

test("a rollout that corrects a typo doesn't list the removal of the pod with the typo", () => {
  const store = storeWith(event(130_000, "rollout-begins", "", { deployment: "cart" }), created(130_050, "cart-typo-a", 1, 0),
    event(140_000, "rollout-begins", "", { deployment: "cart" }), deleted(140_020, "cart-typo-a", 0, 1), created(140_050, "cart-new-b", 1, 0));

  assert.deepEqual(rolloutActions(store, cart).map(({ pod }) => pod), ["cart-new-b"]);
});
