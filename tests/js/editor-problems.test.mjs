import assert from "node:assert/strict";
import { test } from "node:test";

import { reportOutcome } from "../../static/js/workspace/editor/problems.ts";

const HARMLESS = "Warning: resource deployments/web is missing the kubectl.kubernetes.io/last-applied-configuration annotation";
const SERIOUS = 'Warning: would violate PodSecurity "restricted:latest": runAsNonRoot != true';
const report = (...warnings) => reportOutcome({ status: 0, problems: [], lines: warnings.map((text) => ({ stream: "stderr", text })) }, { text: "", isExam: false });

test("the warning about a first apply is explained as harmless", () => {
  assert.match(report(HARMLESS).problems[0].explanation, /^Your change was applied/);
});

test("a serious warning isn't buried under the harmless one", () => {
  assert.deepEqual(report(HARMLESS, SERIOUS).problems.map(({ text }) => text), [SERIOUS]);
});

test("only a serious warning is shown unfolded", () => {
  assert.deepEqual([report(HARMLESS).hasWarning, report(SERIOUS).hasWarning], [false, true]);
});
