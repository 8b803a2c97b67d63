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

test("an object that was only listed can be pointed at, and then looked at", () => {
  const shown = ["NetworkPolicy/default/pay", "Endpoints/default/pay", "Machine/worker-1"];
  const lines = [describe("first", "app=pya"), { key: "list", at: 0, text: "ls", output: "pay", shown }];

  assert.deepEqual(listObjects(lines), [SERVICE, "NetworkPolicy/default/pay", "Node/worker-1"]);
  assert.deepEqual(listUnseen(lines, shown[0]), [{ line: "kubectl describe networkpolicy pay" }]);
  assert.deepEqual(listUnseen(lines, SERVICE), []);
});
