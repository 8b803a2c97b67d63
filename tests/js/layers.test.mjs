import assert from "node:assert/strict";
import { test } from "node:test";

import { shownLayers, strata } from "../../static/js/state/layers.js";
import { cargoOf, claimOf, clusterJourney, layersByLine } from "../../static/js/views/close-ups/image-model.ts";

const layer = (id, size = 1, base = "") => ({ id, label: id, size, base });

test("what came with FROM is one layer, and what only changed settings is none", () => {
  const shown = shownLayers([layer("debian", 79, "python:3.13-slim"), layer("python", 42, "python:3.13-slim"), layer("/app", 0), layer("flask", 12)]);

  assert.deepEqual(shown.map(({ label, size }) => [label, size]), [["python", 121], ["flask", 12]]);
});

test("each layer of a server lies there once, under all that stand on it", () => {
  const [python, flask] = [layer("python"), layer("flask")];
  const users = [
    { key: "old", layers: [python, flask, layer("shop 1")] },
    { key: "other", layers: [layer("nginx")] },
    { key: "new", layers: [python, flask, layer("shop 2")] },
    { key: "old too", layers: [python, flask, layer("shop 1")] },
  ];

  const { columns, rows } = strata(users);

  assert.deepEqual(columns.map((each) => each.key), ["old", "old too", "new", "other"]);
  const said = rows.map((row) => row.map(({ layer: { id }, from, to }) => `${id} ${from}-${to}`));
  assert.deepEqual(said, [["python 0-3", "nginx 3-4"], ["flask 0-3"], ["shop 1 0-2", "shop 2 2-3"]]);
});

test("only the missing layers travel", () => {
  const layers = [
    { ...layer("debian", 79, "python:3"), state: "exists" },
    { ...layer("python", 42, "python:3"), state: "done" },
    { ...layer("flask", 12), state: "exists" },
    { ...layer("shop.py"), state: "moving" },
  ];

  assert.deepEqual(cargoOf({ layers }).map(({ trip, size }) => [trip, size]), [["arrived", 42], ["skipped", 0], ["moving", 1]]);
});

test("an instruction that was added since the build has no layer yet", () => {
  const lines = [["FROM python", "debian"], ["RUN pip install flask", "shop.py"], ["COPY shop.py .", ""], ["CMD python shop.py", ""]];

  const made = layersByLine(lines.map(([text, id]) => ({ text, layer: id })), [layer("debian", 1, "debian"), layer("shop.py")]);

  assert.deepEqual(made.map((each) => each?.id), [undefined, undefined, "shop.py", undefined]);
});

test("a new version stands beside the old one, and only counts the nodes that have pulled it", () => {
  const tables = { pulled: { "cart:2": { layers: [layer("base"), layer("new")], nodes: ["worker-2"] } } };
  const earlier = { tag: "cart:1", layers: [layer("base"), layer("old")], nodes: ["worker-1", "worker-2"] };

  const journey = clusterJourney({ table: (name) => tables[name] ?? {} }, "cart:2", earlier);

  assert.deepEqual(journey.registry.map(({ tag }) => tag), ["cart:1", "cart:2"]);
  assert.deepEqual(journey.machines.map(({ stacks }) => stacks[0].layers.at(-1).id), ["old", "new"]);
  assert.equal(claimOf(journey).n, 1);
});
