// The Add an app form's rules: what each field accepts, and the manifests that the fields describe.

import { number, t } from "../words.js";

/** A typo shouldn't flood the lab with pods. You can scale further afterward. */
const REPLICAS_MAX = 100;
const PORT_MAX = 65_535;
const LABEL = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;
const IMAGE = /^[a-zA-Z0-9][\w.:/@-]{0,254}$/;
/** ingress-nginx rejects other characters in a Prefix path, and the API server rejects "//". */
const PATH = /^(?!.*\/\/)\/[\w/-]{0,252}$/;
/** Text that YAML reads as a string without quotes. */
const PLAIN = /^(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z/](?:[\w./@:-]*[\w/])?$/i;

/**
 * @typedef {object} App the text in each field
 * @property {string} name
 * @property {string} image
 * @property {string} replicas
 * @property {string} port
 * @property {string} namespace
 * @property {"none" | "cluster" | "node-port" | "ingress"} access
 * @property {string} host
 * @property {string} path
 * @typedef {{namespaces: string[], system_namespaces: string[], ingress_class: string}} Cluster
 */

const isBetween = (text, least, most) => /^\d+$/.test(text) && Number(text) >= least && Number(text) <= most;
const rangeProblem = (text, least, most) => !isBetween(text, least, most) && t("Enter a whole number from {least} to {most}.", { least, most: number(most) });

export function imageProblem(image) {
  return IMAGE.test(image) ? "" : t("Enter an image name without spaces, such as nginx:1.27.");
}

/**
 * Return a message for each field that's invalid.
 * @param {App} app
 * @param {Cluster} cluster
 * @param {(name: string) => object} table
 */
export function validate(app, cluster, table) {
  const hasIngress = app.access === "ingress";
  const problems = {
    name: nameProblem(app, table),
    image: imageProblem(app.image),
    replicas: rangeProblem(app.replicas, 0, REPLICAS_MAX),
    port: (app.access !== "none" || app.port !== "") && rangeProblem(app.port, 1, PORT_MAX),
    namespace: namespaceProblem(app.namespace, cluster),
    host: hasIngress && hostProblem(app.host),
    path: hasIngress && pathProblem(app, table),
  };
  return Object.fromEntries(Object.entries(problems).filter(([, message]) => message));
}

function nameProblem({ name, namespace, access }, table) {
  // A Service's name is stricter than a Deployment's: it can't start with a digit.
  if (!LABEL.test(name) || /^\d/.test(name)) return t("Use up to 63 lowercase letters, digits and hyphens. Start with a letter, and don’t end with a hyphen.");
  const key = `${namespace}/${name}`;
  const kind = Object.values(table("workload")).find((row) => `${row.ns}/${row.name}` === key)?.kind
    || (access !== "none" && table("service")[key] && "Service")
    || (access === "ingress" && table("ingress")[key] && "Ingress");
  return kind && t("{kind} {name} already exists in this namespace. Choose another name.", { kind, name });
}

function namespaceProblem(namespace, cluster) {
  if (!LABEL.test(namespace)) return t("Use up to 63 lowercase letters, digits and hyphens. Don’t start or end with a hyphen.");
  return cluster.system_namespaces.includes(namespace) && t("This namespace is for the cluster’s own components. Choose another one.");
}

function hostProblem(host) {
  const isValid = host.length <= 253 && host.split(".").every((label) => LABEL.test(label)) && !/^[\d.]+$/.test(host);
  return !isValid && t("Enter a lowercase host name, such as blog.local, without http:// or a port.");
}

function pathProblem({ host, path }, table) {
  if (!PATH.test(path)) return t("Start with /, and use only letters, digits, hyphens, underscores and single slashes.");
  const trim = (text) => text.replace(/\/$/, "");
  const [key] = Object.entries(table("ingress")).find(([, { rules }]) => rules.some((rule) => rule.host === host && trim(rule.path) === trim(path))) ?? [];
  return key && t("The {name} Ingress already routes this host and path.", { name: key.split("/")[1] });
}

/** JSON strings are valid YAML, except that YAML also breaks lines at three more characters. */
const quote = (text) => (PLAIN.test(text) ? text : JSON.stringify(text).replace(/[\u0085\u2028\u2029]/g, (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, "0")}`));
/** YAML would read a leading zero as octal. */
const integer = (text) => (/^\d+$/.test(text) ? text.replace(/^0+(?=\d)/, "") : quote(text));

/**
 * Return the app's manifests as YAML.
 * @param {App} app
 * @param {Cluster} cluster
 */
export function manifests(app, cluster) {
  const [name, namespace, port] = [quote(app.name), quote(app.namespace), integer(app.port)];
  const head = (apiVersion, kind) => `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${name}
  namespace: ${namespace}
spec:`;
  const newNamespace = `apiVersion: v1
kind: Namespace
metadata:
  name: ${namespace}
`;
  const deployment = `${head("apps/v1", "Deployment")}
  replicas: ${integer(app.replicas)}
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
      - name: ${name}
        image: ${quote(app.image)}${app.port && `
        ports:
        - containerPort: ${port}`}
        resources:
          requests:
            cpu: 100m
            memory: 64Mi
`;
  const service = `${head("v1", "Service")}
  type: ${app.access === "node-port" ? "NodePort" : "ClusterIP"}
  selector:
    app: ${name}
  ports:
  - port: ${port}
    targetPort: ${port}
`;
  const ingress = `${head("networking.k8s.io/v1", "Ingress")}${cluster.ingress_class && `
  ingressClassName: ${quote(cluster.ingress_class)}`}
  rules:
  - host: ${quote(app.host)}
    http:
      paths:
      - path: ${quote(app.path)}
        pathType: Prefix
        backend:
          service:
            name: ${name}
            port:
              number: ${port}
`;
  return [
    !cluster.namespaces.includes(app.namespace) && newNamespace,
    deployment,
    app.access !== "none" && service,
    app.access === "ingress" && ingress,
  ].filter(Boolean).join("---\n");
}
