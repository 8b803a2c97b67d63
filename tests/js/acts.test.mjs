import assert from "node:assert/strict";
import { test } from "node:test";
import { actsOf } from "../../static/js/lesson/acts.js";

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

const TABLES = {
  pod: { "blog/db-0": { name: "db-0", workload: "blog/StatefulSet/db" } },
  workload: { "blog/StatefulSet/db": { kind: "StatefulSet", ns: "blog", name: "db", wanted: 2 } },
  route: { "blog.local/": { service: "blog/db", rps: 60_000 } },
};
const store = { settings: {}, table: (name) => TABLES[name] ?? {} };
const commands = (kind, key, verb) => actsOf(store, kind, key).map(({ body }) => body).filter((body) => body?.do === verb);

test("a workload and its pods scale the workload, and its Service doesn't", () => {
  const expected = [1, 3].map((replicas) => ({ do: "scale", kind: "StatefulSet", key: "blog/db", replicas }));

  assert.deepEqual(commands("StatefulSet", "blog/db", "scale"), expected);
  assert.deepEqual(commands("Pod", "blog/db-0", "scale"), expected);
  assert.deepEqual(commands("Service", "blog/db", "scale"), []);
  assert.deepEqual(commands("Service", "blog/db", "load").map(({ rps }) => rps), [10, 110]);
});

test("anything can be described, and its name stays one word", () => {
  const line = (kind, key) => actsOf(store, kind, key).at(-1).line;

  assert.equal(line("Namespace", "blog"), "kubectl describe namespace blog");
  assert.equal(line("Ingress", "default/shop"), "kubectl describe ingress shop");
  assert.equal(line("ConfigMap", "blog/it's; ls"), "kubectl describe configmap 'it'\\''s; ls' -n blog");
});
