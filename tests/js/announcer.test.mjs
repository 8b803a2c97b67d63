import assert from "node:assert/strict";
import { test } from "node:test";

import { describeChanges, summarize } from "../../static/js/pages/lesson/screens/pod-news.ts";
import { Queue } from "../../static/js/ui/announcer/queue.ts";
import { describeRow } from "../../static/js/workspace/terminal/speech.ts";

const [caption, guide, button] = [{}, {}, {}];

function createPage() {
  const [queue, parts] = [new Queue((part) => part === button), new Map()];
  let now = 0;
  return {
    queue,
    show: (part, ...sentences) => parts.set(part, sentences),
    act: () => queue.noteAction(now + 1),
    /** Return the announcements of the next seconds. */
    listen(seconds) {
      const heard = [];
      for (const end = now + seconds * 1000; now < end; ) heard.push(queue.next(parts, (now += 250)));
      return heard.filter(Boolean);
    },
  };
}

test("only new sentences are announced, and each only once", () => {
  const { show, listen } = createPage();
  show(caption, "worker-3 lost power.", "Nobody has noticed");
  assert.deepEqual(listen(10), ["worker-3 lost power. Nobody has noticed."]);
  show(caption, "worker-2 lost power.", "Nobody has noticed");
  assert.deepEqual(listen(10), ["worker-2 lost power."]);
  show(caption, "All is well.");
  listen(10);
  show(caption, "worker-2 lost power.");
  assert.deepEqual(listen(10), ["worker-2 lost power."]);
});

test("news keeps its order, and is dropped once it's out of date", () => {
  const { queue, show, listen } = createPage();
  show(caption, "First.");
  listen(1);
  queue.add({ text: "Old output", topic: "terminal" });
  show(guide, "Next step.");
  show(caption, "Fleeting.");
  assert.deepEqual(listen(1), []);
  queue.add({ text: "New output", topic: "terminal" });
  show(caption, "Latest.");
  assert.deepEqual(listen(10), ["New output. Latest. Next step."]);
});

test("a button is named after the verdict, even if it appeared first", () => {
  const { show, listen } = createPage();
  show(guide, "Testing…");
  listen(1);
  show(button, "Button: Continue");
  listen(1);
  show(guide, "Challenge passed");
  assert.deepEqual(listen(10), ["Challenge passed. Button: Continue."]);
});

test("a wait only reports the versions whose pods have changed", () => {
  const pod = (image, ready = true, deleting = null) => ({ app: image.split(":")[0], image, ready, deleting });
  const [start, middle, end] = [
    [pod("cart:1.4")],
    [pod("cart:1.4"), pod("cart:1.5", false)],
    [pod("cart:1.4", true, 5_000), pod("cart:1.5")],
  ].map((pods) => summarize([...pods, pod("pay:1.0")]));
  assert.equal(describeChanges(start, start), "");
  assert.equal(describeChanges(start, middle), "cart 1.5 has 0 of 1 pods ready.");
  assert.equal(describeChanges(middle, end), "The last cart 1.4 pod was deleted. cart 1.5 has 1 of 1 pods ready.");
});

test("the result of an action doesn't wait", () => {
  const { show, act, listen } = createPage();
  show(guide, "A question.");
  listen(1);
  act();
  show(guide, "Correct.");
  assert.deepEqual(listen(0.25), ["Correct."]);
});

test("a counter is never read, even while the user presses keys", () => {
  const { show, act, listen } = createPage();
  const heard = [];
  for (let seconds = 50; seconds < 80; seconds += 2) {
    show(guide, "The worker is off.", `Down for ${seconds < 60 ? "" : "1 min "}${seconds % 60} s.`);
    if (seconds > 54 && seconds % 6 === 0) act();
    heard.push(...listen(2));
  }
  assert.deepEqual(heard, ["The worker is off. Down for 50 s."]);
});

test("a number that the user changes is read once it has settled", () => {
  const { show, act, listen } = createPage();
  show(guide, "1 of 4 points");
  listen(5);
  for (const points of [2, 3, 4]) {
    act();
    show(guide, `${points} of 4 points`);
    assert.deepEqual(listen(0.5), []);
  }
  assert.deepEqual(listen(5), ["4 of 4 points."]);
});

test("a table's row names its columns, even if a cell is empty or too wide", () => {
  const heading = "NAME   STATUS    RESTARTS     NOMINATED NODE\n";
  const rows = {
    "pay    Running   3 (2m ago)   <none>\n": "pay, status Running, restarts 3 (2m ago), nominated node <none>",
    "pay              0            <none>\n": "pay, restarts 0, nominated node <none>",
    "pay    ContainerCreating   0   <none>\n": "pay, status ContainerCreating, restarts 0, nominated node <none>",
  };
  for (const [row, spoken] of Object.entries(rows)) assert.equal(describeRow(row, heading), spoken);
});
