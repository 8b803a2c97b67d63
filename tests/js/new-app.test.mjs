import assert from "node:assert/strict";
import { test } from "node:test";

import { manifests, validate } from "../../static/js/state/new-app.js";

const CLUSTER = { namespaces: ["default", "kube-system"], system_namespaces: ["kube-system"], ingress_class: "nginx" };
const APP = { name: "blog", image: "nginx:1.27", replicas: "2", port: "80", namespace: "default", access: "ingress", host: "blog.local", path: "/" };
const TABLES = {
  workload: { "default/StatefulSet/db": { kind: "StatefulSet", ns: "default", name: "db" } },
  service: { "default/kubernetes": {} },
  ingress: { "default/shop": { rules: [{ host: "shop.local", path: "/cart" }] } },
};

const invalidFields = (changes) => Object.keys(validate({ ...APP, ...changes }, CLUSTER, (name) => TABLES[name]));
const kinds = (changes) => manifests({ ...APP, ...changes }, CLUSTER).match(/(?<=^kind: ).*/gm);

test("each field rejects what the cluster would reject", () => {
  const invalid = {
    name: ["", "Blog", "1st", "a-", "a.b", "a".repeat(64)],
    image: ["", "nginx 1.27", "-x"],
    replicas: ["", "-1", "1.5", "101"],
    port: ["", "0", "65536", "http"],
    namespace: ["", "My", "kube-system"],
    host: ["", "http://blog.local", "blog.local:80", "10.0.0.1", "a..b"],
    path: ["", "blog", "/a//b", "/a b"],
  };
  assert.deepEqual(invalidFields({}), []);
  for (const [field, values] of Object.entries(invalid)) {
    for (const value of values) assert.deepEqual(invalidFields({ [field]: value }), [field], value);
  }
});

test("a name or route is taken only if the form would overwrite or shadow something", () => {
  assert.deepEqual(invalidFields({ name: "db" }), ["name"]);
  assert.deepEqual(invalidFields({ name: "db", namespace: "other" }), []);
  assert.deepEqual(invalidFields({ name: "kubernetes" }), ["name"]);
  assert.deepEqual(invalidFields({ name: "kubernetes", access: "none", port: "" }), []);
  assert.deepEqual(invalidFields({ name: "shop" }), ["name"]);
  assert.deepEqual(invalidFields({ name: "shop", access: "cluster" }), []);
  assert.deepEqual(invalidFields({ host: "shop.local", path: "/cart/" }), ["path"]);
  assert.deepEqual(invalidFields({ host: "shop.local", path: "/blog" }), []);
});

test("the manifests have only the objects that the app needs", () => {
  assert.deepEqual(kinds({ access: "none" }), ["Deployment"]);
  assert.deepEqual(kinds({ access: "node-port" }), ["Deployment", "Service"]);
  assert.deepEqual(kinds({ namespace: "new" }), ["Namespace", "Deployment", "Service", "Ingress"]);
});

test("text that YAML would read as something else is quoted", () => {
  const yaml = manifests({ ...APP, name: "no", namespace: "123", image: "a: b #c\u2028", replicas: "010", path: '/"' }, CLUSTER);

  for (const line of ['name: "no"', 'namespace: "123"', 'image: "a: b #c\\u2028"', "replicas: 10", 'path: "/\\""']) assert.ok(yaml.includes(`${line}\n`), line);
});
