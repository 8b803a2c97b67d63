import assert from "node:assert/strict";
import { test } from "node:test";

import { addIngressRule, findField, fold, unfold } from "../../static/js/state/yaml-lines.js";

const POD = `metadata:
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"image":"$& $1"}
  name: second
spec:
  containers:
  - image: nginx
    name: first
    resources: {}
  - env:
    - name: first
    image: redis
    name: second
    resources:
      limits:
        memory: 100Mi
`;

test("a folded annotation comes back unchanged", () => {
  const { text, value } = fold(POD);
  assert.equal(text.split("\n")[3], "      {…}");
  assert.equal(unfold(text, value), POD);
});

for (const [field, hint, line] of [
  ["image", "", 8], ["image", "redis", 13], ["image", "second", 13], ["resources.limits.memory", "second", 17],
  ["resources.requests.cpu", "first", 10], ["nodeSelector", "", undefined],
]) {
  test(`${field} with the hint "${hint}" is on line ${line}`, () => assert.equal(findField(POD, field, hint)?.line, line));
}

for (const [before, rest] of [["  ingress:\n  - {}\n", "  - {}\n"], ["  ingress: []\n", ""], ["", ""]]) {
  test(`a rule is added to ${JSON.stringify(before)}`, () => {
    assert.deepEqual(addIngressRule(`spec:\n${before}  podSelector: {}\n`, "- ports:\n  - port: 80\n"),
      { text: `spec:\n  ingress:\n  - ports:\n    - port: 80\n${rest}  podSelector: {}\n`, lines: [3, 4] });
  });
}
