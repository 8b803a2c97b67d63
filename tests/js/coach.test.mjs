import assert from "node:assert/strict";
import { test } from "node:test";

import { Coach } from "../../static/js/pages/lesson/coach/coach.ts";
import { describe } from "../../static/js/pages/lesson/coach/difference.ts";

const APPLIED = { line: "kubectl apply -f claim.yaml", hasFailed: false, stdout: "", stderr: "" };

/** A page in a task, with a file open in its editor. */
function openTask() {
  const player = {
    isDoing: true, hint: 0, watch: null, playback: { isTesting: false },
    run: { place: "mount/do", phase: { solutions: [], commands: [] }, state: { lesson: "volumes", step: "mount", values: {}, controls: [] } },
    lab: { store: { commands: { all: new Map() } } },
    controls: {},
    dock: { editor: { name: "db.yaml", isFile: false, sender: { shown: null } }, files: {}, host: { table: () => ({}) } },
  };
  const coach = new Coach(player);
  coach.begin();
  coach.noteFile("kind: Deployment", true);
  return { coach, player };
}

async function messageOf(coach) {
  await coach.note({ ...APPLIED, line: "help" });
  coach.update();
  return coach.message;
}

test("edits that aren't applied get a reminder", async () => {
  const { coach } = openTask();
  coach.noteFile("kind: Pod", false);
  assert.match((await messageOf(coach)).symptom, /`db.yaml` aren’t in the cluster yet/);
});

test("the previous step's file, whose result arrives late, doesn't count as an edit", async () => {
  const { coach } = openTask();
  await coach.note(APPLIED, "kind: PersistentVolumeClaim");
  assert.equal(await messageOf(coach), undefined);
});

test("attempts stay in order when an earlier one's lookup is slow", async () => {
  const { coach, player } = openTask();
  let respond;
  const lookup = new Promise((resolve) => (respond = resolve));
  player.lab.order = () => lookup;
  const slow = coach.note({ ...APPLIED, stdout: "pod/peek created" });
  await coach.note({ ...APPLIED, line: "help" });
  respond({ stdout: "default peek" });
  await slow;
  assert.deepEqual(coach.attempts.map(({ line, lookup }) => [line, lookup]), [[APPLIED.line, "default peek"], ["help", undefined]]);
});

test("a near miss that is a mistake isn't shown while the goal holds", async () => {
  const { coach, player } = openTask();
  player.run.phase.near = { other: [[["text", "Not that one."]]] };
  player.watch = { id: "volumes/mount/do", now: { other: {} }, holding: ["goal"] };
  assert.equal(await messageOf(coach), undefined);
});

test("the previous step's near miss isn't shown", async () => {
  const { coach, player } = openTask();
  Object.assign(player.run.phase, { near: { other: [[["text", "Keep going."]]] }, progress: ["other"] });
  player.watch = { id: "volumes/claim/do", now: { other: {} } };
  assert.equal(await messageOf(coach), undefined);
  player.watch.id = "volumes/mount/do";
  assert.equal((await messageOf(coach)).symptom, "Keep going.");
});

test("a taint without its prefix isn't mistaken for an image without a registry", () => {
  const advice = (typed, wanted) => describe([[{ typed, wanted, values: [typed, wanted] }]], "").symptom;
  assert.match(advice("shop:1", "shop.local/shop:1"), /Docker Hub/);
  assert.doesNotMatch(advice("out-of-service:NoExecute", "node.kubernetes.io/out-of-service:NoExecute"), /Docker Hub/);
});
