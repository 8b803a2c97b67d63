import assert from "node:assert/strict";
import { test } from "node:test";

import { shelve } from "../../static/js/views/figures/servers-model.ts";

const shelved = (sizes, room) => shelve(sizes.map((takes) => ({ takes })), room).map((shelf) => shelf.map(({ takes }) => takes));

test("containers fill a server from the bottom, and one that fits on no shelf is still drawn", () => {
  assert.deepEqual(shelved([4, 4, 4, 2], 50), [[4, 4, 2], [4], [], [], []]);
  assert.deepEqual(shelved([4, 30], 50), [[4], [30], [], [], []]);
});
