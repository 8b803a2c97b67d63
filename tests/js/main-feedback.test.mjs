import assert from "node:assert/strict";
import { test } from "node:test";

import { mainFeedback } from "../../static/js/pages/lesson/coach/coach-card.tsx";

test("the newer of the coach's message and a failed check stays in view", () => {
  const shown = (isOlderThanTest, message, failure) => {
    globalThis.document = { querySelector: (selector) => (selector.includes("#coach") ? message : failure) };
    return mainFeedback({ coach: { isOlderThanTest } });
  };

  assert.equal(shown(false, "message", "failure"), "message");
  assert.equal(shown(true, "message", "failure"), "failure");
  assert.equal(shown(true, "message", null), "message");
  assert.equal(shown(false, null, "failure"), "failure");
});
