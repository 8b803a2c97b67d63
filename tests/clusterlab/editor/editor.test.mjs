// Completion, explanations and live errors, with the server's schemas. test_schemas.py supplies the data.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";

const STATIC = new URL("../../../static/", import.meta.url);
const readJson = (file) => JSON.parse(readFileSync(file, "utf8"));
const { schemas, manifests } = readJson(process.env.EDITOR_TEST_DATA);
globalThis.fetch = async (url) => Response.json(schemas[basename(url, ".json")]);
const [{ check }, { complete }, { explain }] = await Promise.all(["check", "complete", "explain"].map((name) => import(new URL(`js/workspace/editor/assist/${name}.ts`, STATIC))));

const POD = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n";
/** Seven lines. */
const CONTAINER = `${POD}  containers:\n  - name: web\n`;
const atCursor = (action, text, flag) => action(text.replace("‸", ""), text.indexOf("‸"), flag);

for (const [name, text, label, insert] of [
  ["a field at the end", `${CONTAINER}    im‸`, "image", "image: "],
  ["a field between others", `${CONTAINER}    re‸\n    image: nginx\n`, "resources", "resources:\n      "],
  ["a field after a list", `${CONTAINER}  vol‸\n`, "volumes", "volumes:\n  - "],
  ["a field of a new item", `${CONTAINER}  - n‸\n`, "name", "name: "],
  ["a first item without its dash", `${POD}  containers:\n    n‸\n`, "name", "- name: "],
  ["a field that has its colon", `${CONTAINER}    im‸g: nginx\n`, "image", "image"],
  ["a field in flow style", `${POD}  containers: [{name: web, im‸}]\n`, "image", "image: "],
  ["a field in unclosed flow style", `${POD}  containers: [{name: web, resources: {li‸`, "limits", "limits: "],
  ["a field in the middle document", `${POD}---\nkind: Service\nspec:\n  sel‸\n---\n${POD}`, "selector", "selector:\n    "],
  ["a field below a syntax error", `${POD.replace("name: web", "name: a: b")}  node‸`, "nodeName", "nodeName: "],
  ["a resource name", `${CONTAINER}    resources:\n      limits:\n        m‸`, "memory", "memory: "],
  ["an enum value", `${POD}  restartPolicy: ‸\n`, "Never", "Never"],
  ["a value for a gap", `${POD}  restartPolicy: ___‸\n`, "Never", "Never"],
  ["a value in a list", "kind: NetworkPolicy\nspec:\n  policyTypes:\n  - ‸\n", "Egress", "Egress"],
  ["a value in a flow list", "kind: Role\nrules:\n- verbs: [get, l‸]\n", "list", "list"],
  ["the first field of a file", "a‸", "apiVersion", "apiVersion: "],
  ["a kind", "apiVersion: apps/v1\nkind: D‸", "Deployment", "Deployment"],
  ["an API version", "apiVersion: ‸\nkind: CronJob", "batch/v1", "batch/v1"],
]) {
  test(`completes ${name}`, async () => {
    const { options } = await atCursor(complete, text, false);
    assert.equal(options.find((each) => each.label === label)?.insert, insert);
  });
}

for (const [name, text] of [
  ["a comment", `${POD}  # re‸`],
  ["a finished field", `${CONTAINER}    image‸: nginx\n`],
  ["block text", `${CONTAINER}    args:\n    - |\n      im‸`],
  ["a finished value", `${POD}  restartPolicy: Never‸`],
  ["an empty line", `${POD}  ‸`],
  ["a custom kind", "apiVersion: serving.knative.dev/v1\nkind: Service\nspec:\n  s‸"],
  ["a Compose file", "services:\n  web: {}\nv‸"],
]) {
  test(`suggests nothing in ${name}`, async () => assert.deepEqual((await atCursor(complete, text, false))?.options ?? [], []));
}

test("doesn't suggest a field that is already set", async () => {
  const { options } = await atCursor(complete, `${CONTAINER}    ‸\n    image: nginx`, true);
  assert.deepEqual(options.map(({ label }) => label).filter((label) => ["name", "image", "env"].includes(label)), ["env"]);
});

test("explains a field by its path", async () => {
  assert.match((await atCursor(explain, `${POD}  containers: [{na‸me: web}]`)).text, /container's name/);
  assert.equal((await atCursor(explain, `${POD}  nodeSelector:\n    disk: ssd‸`, true)).name, "nodeSelector");
  assert.equal(await atCursor(explain, `${POD}  constru‸ctor: 1`), null);
});

for (const [text, line, message, fix] of [
  [`${CONTAINER}    imgae: nginx\n`, 8, /Did you mean “image”/, "image"],
  [`${CONTAINER}  image: nginx\n`, 8, /belongs directly under containers/],
  [`${CONTAINER}    restartPolicy: Always\n    volumes: []\n`, 9, /belongs directly under spec/],
  [`${CONTAINER}    env: [{name: A, value: yes}]\n`, 8, /must be a string/, '"yes"'],
  [`${CONTAINER}    ports:\n    - containerPort: "80"\n`, 9, /Remove the quotes/, "80"],
  [`${CONTAINER}    ports:\n      containerPort: 80\n`, 8, /must be a list/],
  [`${CONTAINER}    resources: {limits: {memory: 1GB}}\n`, 8, /valid amount/],
  [`${POD}  restartPolicy: never\n`, 6, /one of these/, "Never"],
  [`${POD}  nodeSelector:\n    disk:ssd\n`, 7, /space after the colon/, "disk: ssd"],
  [`${CONTAINER}    image: cart: 1.5\n`, 8, /space after a colon/],
  [`${CONTAINER}    image: nginx\n    name: other\n`, 9, /needs a dash/],
  ["apiVersion: v1\nkind: Service\napiVersion: v1\n", 3, /three dashes/],
  ["apiVersion: v1\nkind: Service\nspec:\n  selector:\n    matchLabels: {app: web}\n", 5, /doesn’t use matchLabels/],
  [`${CONTAINER}     image: nginx\n`, 8, /line up/],
  [`${CONTAINER}   image: nginx\n`, 8, /line up/],
  [`${CONTAINER}    image nginx\n    tty: true\n`, 8, /needs a colon/],
  [`${CONTAINER}    image:nginx\n    tty: true\n`, 8, /space after the colon/],
  [`${CONTAINER}\timage: nginx\n`, 8, /tab/],
  [`${CONTAINER}    image: "nginx\n    tty: true\n`, 8, /closing "/],
  [`${CONTAINER}    args: [a, b\n    tty: true\n`, 8, /closing \]/],
  [`${CONTAINER}    name: again\n`, 8, /already set/],
  [`${CONTAINER}---\napiVersion: v1\nkind: Deployment\n`, 9, /needs apiVersion apps\/v1/, "apps/v1"],
  ["apiVersion: v1\nkind: service\n", 2, /Did you mean “Service”/, "Service"],
]) {
  test(`reports ${message} on line ${line}`, async () => {
    const problems = await check(text);
    assert.deepEqual(problems.map((each) => [text.slice(0, each.from).split("\n").length, each.fix]), [[line, fix]], problems[0]?.message);
    assert.match(problems[0].message, message);
  });
}

for (const [name, text] of [
  ["gaps", `${CONTAINER}    ___\n    ___: 1\n    ports: ___\n    resources: {limits: {memory: ___Mi}}\n    env:\n    - ___\n`],
  ["anchors and merge keys", `${POD}  containers:\n  - &base {name: a}\n  - <<: *base\n    name: b\n  - *base\n`],
  ["strings that look like numbers", `${CONTAINER}    args: [12:30:45, 2024-01-01, 1.2.3, 12e4567, !!str 1]\n`],
  ["empty values", `${CONTAINER}    env:\n    resources: ~\n    imagePullPolicy: ""\n`],
  ["unindented flow style", `${CONTAINER}    args: [\n    "a",\n    "b"\n    ]\n`],
  ["an unindented quoted string", `${CONTAINER}    image: "a\n    b"\n`],
  ["a custom kind", "apiVersion: serving.knative.dev/v1\nkind: Service\nspec: {template: 1}\n"],
  ["an older version", "apiVersion: autoscaling/v1\nkind: HorizontalPodAutoscaler\nspec: {targetCPUUtilizationPercentage: 50}\n"],
  ["a chart's template", `${POD}  {{- with .Values.volumes }}\n  volumes: {{ toJson . }}\n  {{- end }}\n`],
  ["empty documents", "---\n# nothing\n---\n"],
]) {
  test(`accepts ${name}`, async () => assert.deepEqual(await check(text), []));
}

test("skips a file that is too long to parse while typing", async () => {
  const mistake = `${POD}  contaners: []\n---\n`;
  assert.equal((await check(mistake.repeat(100))).length, 100);
  assert.deepEqual(await check(mistake.repeat(1000)), []);
});

test("survives very deep nesting", async () => {
  const text = `a: ${"[".repeat(3000)}b‸`;
  assert.equal(await atCursor(explain, text, true), null);
  assert.equal(await atCursor(complete, text, true), null);
});

test("accepts every valid bundled manifest", async () => {
  assert.ok(Object.keys(manifests).length > 20);
  for (const [name, text] of Object.entries(manifests)) assert.deepEqual(await check(text), [], name);
});
