import assert from "node:assert/strict";
import test from "node:test";
import { listFacts, listObjects, listUnseen } from "../../static/js/pages/on-call/evidence.ts";

const SERVICE = "Service/default/pay";
const describe = (key, selector) => ({
  key,
  at: 0,
  text: "kubectl describe service pay",
  output: `Name:  pay\nSelector:  ${selector}\nPort:  80/TCP\nTargetPort:  8080/TCP\nEndpoints:\n`,
  shown: [SERVICE],
});

test("a fact keeps the row that it had before the repair", () => {
  const facts = listFacts([describe("before", "app=pya"), describe("after", "app=pay")], SERVICE);

  assert.deepEqual(
    facts.map(({ line, rows }) => [line, ...rows]),
    [
      ["before", "Selector:  app=pya"],
      ["after", "Selector:  app=pay"],
      ["before", "Endpoints:"],
      ["before", "TargetPort:  8080/TCP"],
    ],
  );
});

test("a value from after the learner's change isn't offered beside the one that they found", () => {
  const lines = [describe("before", "app=pya"), { ...describe("after", "app=pay"), at: 9 }];

  assert.deepEqual([...new Set(listFacts(lines, SERVICE, 5).map(({ line }) => line))], ["before"]);
  assert.equal(listFacts(lines.slice(1), SERVICE, 5)[0].line, "after");
});

test("the cluster's own parts are only listed if they're in trouble", () => {
  const shown = ["Deployment/kube-system/coredns", "Pod/kube-system/etcd-cp-1"];
  const line = { key: "list", at: 0, text: "kubectl get all -A", output: "", shown, facts: { [shown[0]]: { wanted: 0 } } };

  assert.deepEqual(listObjects([line]), [shown[0]]);
});

test("an object that was only listed can be pointed at, and then looked at", () => {
  const shown = ["NetworkPolicy/default/pay", "Endpoints/default/pay", "Machine/worker-1"];
  const lines = [describe("first", "app=pya"), { key: "list", at: 0, text: "ls", output: "pay", shown }];

  assert.deepEqual(listObjects(lines), ["NetworkPolicy/default/pay", "Node/worker-1", SERVICE]);
  assert.deepEqual(listUnseen(lines, shown[0]), [{ line: "kubectl describe networkpolicy pay" }]);
  assert.deepEqual(listUnseen(lines, SERVICE), []);
});
