import assert from "node:assert/strict";
import { test } from "node:test";

import { plainly } from "../../static/js/state/plain.js";

const words = (given, field, type) => `json: cannot unmarshal ${given} into Go struct field DeploymentSpec.spec.${field} of type ${type}`;

for (const [given, field, type, plain] of [
  ["string", "replicas", "int32", "replicas must be a number"],
  ["number 2.5", "replicas", "int32", "replicas must be an integer"],
  ["string", "paused", "bool", "paused must be true or false, without quotes"],
  ["number", "template.spec.containers.env.value", "string", "value must be a string. Put the value in quotes"],
  ["object", "template.spec.containers", "[]v1.Container", "containers must be a list. Start each item with a dash (-)"],
  ["string", "template", "v1.PodTemplateSpec", "template must contain nested fields"],
  ["array", "selector.matchLabels", "map[string]string", "matchLabels must contain nested fields"],
]) {
  test(`"${plain}" is said of a ${given} where ${type} is wanted`, () => assert.equal(plainly(words(given, field, type)), plain));
}

test("what the API server does not say is not guessed", () => {
  assert.equal(plainly(words("number 99999999999", "replicas", "int32")), "");
  assert.equal(plainly(words("number", "strategy.type", "v1.DeploymentStrategyType")), "");
  assert.match(plainly("Warning: resource deployments/web is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required"), /^Your change was applied/);
  assert.equal(plainly("spec.replicas: Invalid value: -1: must be greater than or equal to 0"), "");
});

for (const [error, plain] of [
  ["spec: Forbidden: spec is immutable after creation except resources.requests", /only be set when the object is created/],
  ["spec: Forbidden: pod updates may not change fields other than", /only be set when the object is created/],
  ["quantities must match the regular expression", /400Mi/],
  ["error: At least one of apiVersion, kind and name was changed", /rename/],
]) {
  test(`"${error}" has a plain sentence`, () => assert.match(plainly(error), plain));
}
