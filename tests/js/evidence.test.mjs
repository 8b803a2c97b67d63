import assert from "node:assert/strict";
import { test } from "node:test";

import { leakedValue, secretValue, wasPrinted } from "../../static/js/views/figures/evidence.ts";
import { coveredFields, differences } from "../../static/js/views/figures/manifest-model.ts";

const ran = (line, output) => ({ line, output });

test("a log line stays found after a restart, and even if the table shortens it", () => {
  const printed = [ran("kubectl logs pay", "00:02:04 FATAL PORT must be a number\n")];
  const texts = ["00:03:10 FATAL PORT must be a number", "FATAL PORT mu…", "FATAL no database", ""];

  assert.deepEqual(texts.map((text) => wasPrinted(printed, text)), [true, true, false, false]);
});

test("a user only holds a value that they read themselves", () => {
  const held = (...command) => leakedValue([ran(...command)], "peek", "mina");

  assert.equal(held("kubectl logs pod/peek --as=mina", "teapot\n"), "teapot");
  assert.equal(held("kubectl logs peek", "teapot\n"), undefined);
  assert.equal(held("kubectl logs peek --as mina", ""), undefined);
});

test("only decoding the Secret's own text reveals the password", () => {
  const yaml = ran("kubectl get secret db -o yaml", "data:\n  password: dGVh\nkind: Secret\n");

  assert.deepEqual(secretValue([yaml, ran("echo aGk= | base64 -d", "hi")], "password"), { encoded: "dGVh", decoded: undefined });
  assert.equal(secretValue([yaml, ran("echo dGVh|base64 -d", "tea")], "password").decoded, "tea");
});

test("drift in a pod template is covered until it's printed or gone", () => {
  const file = { replicas: "4", image: "web:2", memory: "128Mi", memory_bytes: 128 };
  const live = { ...file, memory: "192Mi", memory_bytes: 192 };

  assert.deepEqual(differences(file, live), ["memory"]);
  assert.deepEqual(coveredFields([ran("cat web.yaml", "memory: 128Mi")], file, live), ["image", "memory"]);
  assert.deepEqual(coveredFields([ran("kubectl diff -f web.yaml", "- memory: 192Mi")], file, live), []);
  assert.deepEqual(coveredFields([], { ...live, memory: "0.1875Gi", replicas: "2" }, live), []);
});
