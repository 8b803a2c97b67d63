// The hops of a request: a mark, the object, and a sentence about what happened there.

import { h } from "preact";
import { number, t } from "../words.js";
import { engineMessage } from "./engine-message.js";
import { NO_ENDPOINTS } from "./network.js";
import { splitKey } from "../state/commands.js";
import { link } from "./parts.js";
import { allowedList } from "./policy.js";
import { codeList, commas, sentence } from "./sentence.js";

const MARKS = { ok: ["✓", () => t("Passed:")], failed: ["✕", () => t("Failed here:")], skipped: ["○", () => t("Not reached:")] };

const KIND_TITLES = {
  Gateway: () => t("Gateway {name}"),
  HTTPRoute: () => t("HTTPRoute {name}"),
  Ingress: () => t("Ingress {name}"),
  NetworkPolicy: () => t("NetworkPolicy {name}"),
  Node: () => t("Node {name}"),
  Pod: () => t("Pod {name}"),
  Secret: () => t("Secret {name}"),
  Service: () => t("Service {name}"),
};

/** The titles of hops that have no object. */
const STEP_TITLES = {
  balancer: () => t("Load balancer"),
  dns: () => "DNS",
  forward: () => "kubectl port-forward",
  network: () => t("Destination"),
  pod: () => t("Pod"),
  route: () => t("Routing rules"),
  service: () => t("Service"),
  tls: () => "TLS",
};

/** Sentences by step and reason. The hop's fields fill them in. */
const SENTENCES = {
  dns: {
    public: () => t("`{name}` resolves to the load balancer, `{address}`."),
    resolved: () => t("`{name}` resolves to `{address}`."),
    "internal-name": () => t("Only pods can look up a name like `{host}`, and this request comes from outside the cluster."),
    "node-name": () => t("`{host}` is a node’s name, which isn’t in DNS. Use its IP address, `{address}`."),
    unknown: () => t("`{host}` isn’t a Service or any other known name. The pod tried {names}."),
    "other-namespace": () => t("The sender is in the `{sender_namespace}` namespace, but the Service is in `{namespace}`. Use `{name}` instead of `{host}`."),
    headless: () => t("A headless Service only has DNS records for its ready pods, and there are none for `{host}`."),
    "broken-alias": () => t("`{host}` is an alias for `{alias}`, which doesn’t resolve."),
    "no-response": () => t("The name server at `{server}` doesn’t respond, so the pod can’t look up `{host}`."),
    "server-failure": () => t("The name server responds with an error (SERVFAIL) for `{host}`."),
  },
  network: {
    "internal-address": () => t("`{host}` only exists inside the cluster, and this request comes from outside."),
    "no-forward": () => t("Nothing listens on port {port} of your computer. Use `kubectl port-forward` to open it."),
    loop: () => t("These apps call each other in a loop, so ClusterLab stops the request here."),
    "no-route": () => t("Nothing in this lab has the address `{host}`."),
  },
  forward: {
    forwarded: () => t("It forwards port {port} of your computer to the `{pod}` pod, through the API server."),
    broken: () => t("It can’t reach the `{pod}` pod through the API server."),
  },
  balancer: {
    forwarded: () => t("It passes the request to the {controller} on `{node}`."),
    silent: () => t("It picks the ingress controller on `{node}`, but that node doesn’t respond."),
    "no-controller": () => t("No ingress controller is available to take the request."),
    "no-port": () => t("It only listens on ports 80 and 443, and this request uses port {port}."),
  },
  tls: {
    secret: () => t("The ingress controller presents this Secret’s certificate."),
    fake: () => t("The ingress controller presents its fake certificate, so browsers show a warning: {message}."),
    "http-only": () => t("The request uses HTTPS, but port {port} only serves plain HTTP."),
    "https-only": () => t("The request uses plain HTTP, but port {port} only serves HTTPS."),
  },
  route: {
    listener: () => t("Its {scheme} listener accepts the request."),
    matched: ({ other }) => (other
      ? t("The `{path}` rule sends {percent}% of its requests to the `{other}` Service, and the rest to `{service}`.")
      : t("The `{path}` rule routes this request to the `{service}` Service.")),
    "canary-down": () => t("The `{other}` Service should get {percent}% of the requests, but it has no ready endpoints. The ingress controller sends them all to `{service}` instead."),
    "backend-down": () => t("The `{other}` Service should get {percent}% of the requests, but it has no ready endpoints. Those requests fail, and the rest go to `{service}`."),
    default: () => t("No rule matches, so the request goes to the default backend, the `{service}` Service."),
    canary: () => t("This request is one of those that go to the canary."),
    redirected: ({ kind }) => (kind === "Ingress" ? "{message}." : t("The matching rule redirects the request.")),
    rejected: () => "{message}.",
    "no-backend": () => t("The `{path}` rule matches, but it has no backend for this request."),
    split: () => t("The `{path}` rule matches, and splits its requests between several Services by weight."),
    "no-match": () => t("The `{path}` rule needs a different method, header, query parameter or listener."),
    "no-path": () => t("No rule matches the path `{path}`. This host only has rules for {paths}."),
    "no-host": () => t("No rule matches the host `{host}`. There are only rules for {hosts}."),
    "no-rules": () => t("The ingress controller has no rules. Create an Ingress or an HTTPRoute."),
    "other-scheme": () => t("This route is only attached to an {scheme} listener."),
    unused: () => t("It has a matching rule, but the ingress controller ignores it. Check its Ingress class."),
    unattached: () => t("It has a matching rule, but no Gateway accepts this route."),
  },
  node: {
    "node-port": () => t("Port {port} on every node is the node port of the `{service}` Service."),
    "host-port": () => t("A pod on this node uses port {port} as its host port."),
  },
  service: {
    ...NO_ENDPOINTS,
    endpoints: ({ count, proxy }) => {
      if (proxy) return count === 1 ? t("It has one ready endpoint, so kube-proxy on `{proxy}` sends the connection there.") : t("It has {count} ready endpoints. kube-proxy on `{proxy}` picks one.");
      return count === 1 ? t("It has one ready endpoint, so the ingress controller uses that one.") : t("It has {count} ready endpoints. The ingress controller picks one.");
    },
    terminating: () => t("It has no ready endpoints, so kube-proxy on `{proxy}` uses a pod that’s shutting down."),
    headless: () => t("It’s headless, so DNS returns a pod’s own IP address."),
    alias: () => t("It’s a DNS alias for `{alias}`."),
    "broken-alias": () => t("It’s an alias for `{alias}`, which leads nowhere."),
    missing: ({ names }) => (names.length
      ? t("The rule names this Service, but it doesn’t exist. Its namespace has {names}.")
      : t("The rule names this Service, but its namespace has no Services.")),
    "no-port": () => t("The request is for port `{port}`, but the Service only has {ports}."),
    "not-local": () => t("Its traffic policy is `Local`, and none of its ready pods runs on `{node}`."),
  },
  policy: {
    allowed: ({ direction }) => (direction === "Ingress"
      ? t("It allows connections from {peer} to port `{port}`.")
      : t("It lets the sender connect to {peer} on port `{port}`.")),
    blocked: ({ direction, is_dns: isDns }) => {
      if (isDns) return t("It blocks the DNS lookup, which goes to {peer} on port `{port}`.");
      return direction === "Ingress"
        ? t("It drops connections from {peer} to port `{port}`.")
        : t("It doesn’t let the sender connect to {peer} on port `{port}`.");
    },
  },
};

/** How a connection to a pod, a node or an outside address ends. */
const ENDINGS = {
  responded: ({ is_direct: isDirect }) => (isDirect
    ? t("The ingress controller connects straight to `{address}:{port}` and gets a response.")
    : t("It receives the request at `{address}:{port}` and responds.")),
  error: () => t("It receives the request for `{path}`, but responds with status {code}."),
  "rejected-call": ({ error }) => (error ? t("It accepts the connection, but responds with `{error}`.") : t("It accepts the connection, but responds with an error.")),
  hangs: () => t("It accepts the connection, but the app never responds."),
  closes: () => t("It accepts the connection, but the app closes it without responding."),
  refused: () => t("Nothing listens at `{address}:{port}`."),
  silent: () => t("Nothing responds at `{address}:{port}`."),
  slow: () => t("The response takes so long that the request times out."),
  "not-serving": () => t("None of its containers is accepting connections right now."),
  "wrong-port": ({ ports, has_service: hasService }) => {
    if (!ports.length) return t("The request arrives on port `{port}`, but the pod doesn’t listen on any port.");
    return hasService ? t("The request goes to port `{port}`, but the pod listens on {ports}. Check the Service’s ports.") : t("The request goes to port `{port}`, but the pod listens on {ports}.");
  },
  "node-down": () => t("Its node, `{node}`, is down, so nothing responds."),
  "cut-off": () => t("The network can’t reach its node, `{node}`, so nothing responds."),
};

/** Draw a request's hops, and the calls that it caused. */
export function hopList(actions, { hops, calls, attempt }) {
  return h("ol", { class: "hops", key: attempt }, hops.map((hop, i) =>
    step(hop.state, { "data-step": hop.step, style: `--i:${i}` }, title(actions, hop),
      explanation(actions, hop), i === hops.length - 1 && callList(actions, calls))));
}

function step(state, props, heading, ...content) {
  const [mark, label] = MARKS[state];
  return h("li", { class: `hop ${state}`, ...props },
    h("i", { "aria-hidden": true }, mark),
    h("div", null, h("b", null, h("span", { class: "unseen" }, label(), " "), heading), content));
}

/** A call takes one step. Only the hop at which it fails is explained, or else the pod that responded. */
function callList(actions, calls) {
  return calls.length > 0 && h("ol", { class: "hops calls", "aria-label": t("Calls to other apps") }, calls.map((call) => {
    const last = call.hops.findLast((hop) => hop.state !== "skipped");
    const hasFailed = call.state === "failed";
    return step(call.state, { "data-call": call.name }, sentence(t("Call to `{target}`"), call),
      last && (hasFailed || last.key) && h("p", null, hasFailed
        ? hopSummary(actions, last)
        : sentence(t("{responder} responds."), { responder: title(actions, last) })),
      callList(actions, call.calls));
  }));
}

const templateOf = (hop) => (SENTENCES[hop.step]?.[hop.reason] ?? ENDINGS[hop.reason])(hop);

/** Explain a hop in one line. */
export function hopSummary(actions, hop) {
  const template = hop.step === "dns" && hop.reason === "unknown" ? t("No Service is named `{host}`.") : templateOf(hop);
  return [h("b", null, title(actions, hop), ":"), " ", sentence(template, paramsOf(actions, hop))];
}

/** Say which call failed, and why. A call between Docker containers has an error instead of hops. */
export const failedCallSummary = (actions, call) => [
  sentence(t("The call from {caller} to `{target}` fails."), { target: call.target, caller: link(actions, call.hops ? "Pod" : "Container", call.caller) }), " ",
  call.error ? h("code", null, call.error) : hopSummary(actions, call.hops.find((hop) => hop.state === "failed")),
];

function title(actions, hop) {
  if (!hop.key || hop.step === "dns") return STEP_TITLES[hop.step]();
  return KIND_TITLES[hop.kind]().split("{name}").map((text, i) => [i > 0 && link(actions, hop.kind, hop.key), text]);
}

function explanation(actions, hop) {
  if (hop.state === "skipped") return h("p", null, hop.step === "dns" ? t("The lookup never arrives.") : t("The request never gets here."));
  const params = paramsOf(actions, hop);
  const paragraph = (text) => h("p", null, sentence(text, params));
  return [
    paragraph(templateOf(hop)),
    hop.reason === "blocked" && [
      hop.allowed.length ? [paragraph(t("It only allows:")), allowedList(hop.allowed)] : paragraph(t("It has no rules, so it allows nothing.")),
      hop.peer.pod && hop.allowed.length > 0 && paragraph(hop.direction === "Ingress"
        ? t("The sender is in the `{namespace}` namespace, with {labels}.")
        : t("The destination is in the `{namespace}` namespace, with {labels}.")),
      hop.others.length > 0 && paragraph(t("The other policies that apply don’t allow it either: {others}.")),
    ],
    hop.rewritten && paragraph(t("It rewrites the path to `{rewritten}`.")),
    hop.uses_default_backend && paragraph(t("That Service has no endpoints, so the default backend gets the request.")),
    hop.retries > 0 && paragraph(hop.retries === 1
      ? t("The ingress controller tried another endpoint first, and it failed.")
      : t("The ingress controller tried {retries} other endpoints first, and they failed.")),
  ];
}

function paramsOf(actions, hop) {
  const params = { ...hop };
  for (const name of ["service", "other", "pod"]) if (hop[name]) params[name] = splitKey(hop[name])[1];
  for (const name of ["names", "hosts", "paths", "ports"]) if (hop[name]) params[name] = codeList(hop[name]);
  if (hop.count) params.count = number(hop.count);
  if (hop.scheme) params.scheme = hop.scheme.toUpperCase();
  if (hop.message) params.message = engineMessage(hop.message);
  if (hop.controller) {
    params.controller = actions?.select ? h("button", { class: "link", onclick: () => actions.select("Pod", hop.controller) }, t("ingress controller")) : t("ingress controller");
  }
  if (hop.others) params.others = commas(hop.others.map((key) => link(actions, "NetworkPolicy", key)));
  if (hop.peer) Object.assign(params, { peer: peerName(hop.peer), namespace: splitKey(hop.peer.pod)[0], labels: labelList(hop.peer.labels) });
  return params;
}

const labelList = (labels) => (labels ? codeList(labels.split(",")) : t("no labels"));

function peerName(peer) {
  if (peer.is_controller) return t("the ingress controller");
  if (peer.pod) return sentence(t("the `{name}` pod"), { name: splitKey(peer.pod)[1] });
  return sentence(peer.node ? t("the `{node}` node") : t("the address `{address}`"), peer);
}
