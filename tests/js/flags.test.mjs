import assert from "node:assert/strict";
import { test } from "node:test";

import { unbrokenFlags } from "../../static/js/cluster/flags.ts";

const kept = (line) => unbrokenFlags(line).flatMap((piece) => piece.props?.children ?? []);

test("a flag stays on one line with its value", () => {
  assert.deepEqual(kept("kubectl scale deploy my-web -n shop --replicas=8"), ["-n", "--replicas=8"]);
});

test("a value that is too wide for a phone may still wrap", () => {
  assert.deepEqual(kept("--from-literal=password=a-very-long-password-indeed"), ["--from-literal"]);
});
