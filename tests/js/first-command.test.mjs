import assert from "node:assert/strict";
import { test } from "node:test";

import { podsCommand } from "../../static/js/workspace/lab/first-command.ts";

for (const [keys, flags] of [[[], ""], [["shop/a", "default/b"], ""], [["shop/a", "shop/b"], " -n shop"], [["shop/a", "test/b"], " -A"]]) {
  test(`the terminal suggests a command that finds pods among [${keys}]`, () => {
    const pods = { "kube-system/dns": { system: true }, ...Object.fromEntries(keys.map((key) => [key, {}])) };
    assert.equal(podsCommand({ table: () => pods }), `kubectl get pods${flags}`);
  });
}
