import assert from "node:assert/strict";
import { test } from "node:test";
import { actsOf, controlOf } from "../../static/js/lesson/acts.js";

test("machines of the control plane that are off can be switched on where it stands", () => {
  const machine = {
    "cp-1": { role: "control-plane", power: "off" },
    "cp-2": { role: "control-plane", power: "on" },
    "worker-1": { role: "worker", power: "off" },
  };

  const acts = actsOf({ settings: {}, table: () => machine }, "Cluster", "");

  assert.deepEqual(acts.map(({ body }) => body), [
    { do: "power-on", node: "cp-1" }, { do: "add-control-plane" }, { do: "add-worker" }]);
});

test("a control that names a container says which one it kills", () => {
  const tables = { pod: { "default/raffle-x": { ns: "default", name: "raffle-x", app: "raffle", deleting: null } } };

  const [act] = controlOf({ table: (name) => tables[name] ?? {} }, "kill-container raffle tickets").acts;

  assert.deepEqual([act.label, act.long], ["Kill the tickets container", "Kill the tickets container"]);
  assert.deepEqual(act.body, { do: "kill-container", pod: "default/raffle-x", container: "tickets" });
});
