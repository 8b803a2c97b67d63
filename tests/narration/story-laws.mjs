// The laws for the steps of Why?. A step has the truth at its own moment, and `before` has the truth before its story's action.

import { phaseLengths } from "../../static/js/workspace/why/phase-lengths.ts";
import { RATE_MIN, controllersOf, countVoters, isCalledBy, isCutOffFromDns, isDown, isSilent, judgeSentence, majorityOf, podsOf, responds, total, undoOf, votersOf } from "./claims.mjs";

const STEPS_MAX = 7;

const list = (names) => names.split(", ");
const podsOfApp = ({ pods }, app) => pods.filter(({ key }) => new RegExp(`/${app}(-\\w+){0,2}$`).test(key));
const proxyOf = (gateway) => `envoy-default-${gateway}-\\w+`;
const readyPods = (truth, app) => podsOfApp(truth, app).filter(({ ready, deleted }) => ready && !deleted);
const isFailing = (routes) => total(routes, "failed") >= RATE_MIN;
const areFailing = ({ routes }, { services }) => list(services).every((name) => total(routes.filter(({ service }) => service === name), "failed") > 0);
const isNotReady = ({ notReady }, { node }) => notReady.includes(node);
const hasNewPod = (truth, { app, node }, { before }) =>
  podsOfApp(truth, app).some(({ uid, node: host }) => host === node && !before.pods.some((old) => old.uid === uid && old.node === node));
const hasEvicted = ({ pods }, { node }) => pods.some((pod) => pod.node === node && pod.deleted);
const hasPower = (power) => ({ machines }, { node, nodes = node }) => list(nodes).every((name) => power.includes(machines[name].power));
const zoneHasPower = (power) => ({ machines }, { zone }) => Object.values(machines).every((each) => each.zone !== zone || power.includes(each.power));
const isCabled = ({ cables }, { a, b }) => cables.some((ends) => ends.includes(a) && ends.includes(b));
const hasError = ({ routes }, pattern) => routes.some(({ errors }) => errors.some((error) => pattern.test(error)));
const hasExit = (reason) => (truth, { app }) => podsOfApp(truth, app).some(({ exits }) => exits.includes(reason));

/** The visitor's actions at the start of a step, each with the truth before it. */
const actionsOf = ({ visit, since }) => visit.actions.filter(({ at }) => at === since);
/** The truth at each of a story's steps, and before each action until its end. */
const momentsOf = ({ visit, story }) => [
  ...visit.actions.filter(({ at }) => at <= story.at(-1).at).map(({ before }) => before),
  ...story.map(({ truth }) => truth),
];
const countsOf = (step, app) => momentsOf(step).map((truth) => readyPods(truth, app).length).filter(Boolean);
/** A quoted command has "…" in place of its end, or of a value that may be secret. */
const isQuoteOf = (line, command) => new RegExp(`^${command.replace(/[^\w …]/g, "\\$&").replaceAll(/ ?…/g, ".*")}`).test(line);
/** Without a quorum, a command waits before it takes effect. */
const wasTyped = (_, { command }, { visit, since }) =>
  visit.actions.some(({ at, line, before }) => (before.writes ? at === since : at <= since) && isQuoteOf(line, command));
const isAddOn = (name) => /^(coredns|kube-dns|ingress-nginx-controller)$/.test(name);
const wasCalled = (step, service, callers) => isAddOn(service) || list(callers).every((name) => momentsOf(step).some((truth) => isCalledBy(truth, service, name)));
/** Whether customers need a Service, directly or through another app. */
const wasNeeded = (step, service) => momentsOf(step).some(({ routes, dependencies }) => isAddOn(service) || dependencies.includes(service) || routes.some((each) => each.service === service));
const isHurt = (truth, { service }, step) => isFailing(truth.routes) && (areFailing(truth, { services: service }) || momentsOf(step).some(({ dependencies }) => dependencies.includes(service)));
const isOverloaded = (truth, name) => truth.dependencies.includes(name) || hasError({ routes: truth.routes.filter(({ service }) => service === name) }, /overloaded/);

/** The app that a step's command scaled to zero. That can't make another Service the one at fault. */
const stoppedApp = ({ sentences }) => sentences[0].params.command?.match(/^kubectl scale \w+\/(\w+) --replicas=0$/)?.[1];

function changedLoad(_, { route, old, rps }, step) {
  const actions = step.isEarlier ? step.visit.actions.filter(({ at }) => at < step.story[0].since) : actionsOf(step);
  return actions.some(({ line, before }) => line.startsWith(`load ${rps}/s http://${route}`) && (before.routes.find(({ name }) => name === route)?.rps ?? 0) === old);
}

/** Whether the step's fault took exactly `lost` of an app's ready pods. */
function ranThere(truth, { app, lost, total: count }, step) {
  const struck = Object.values(step.sentences[0].params).flatMap((value) => list(String(value)));
  const wasStruck = ({ node }) => struck.includes(node) || struck.includes(truth.machines[node].zone);
  return actionsOf(step).some(({ before }) => {
    const pods = readyPods(before, app);
    return pods.length === count && pods.filter(wasStruck).length === lost;
  });
}

/** Whether an app had `total` pods, and lost no fewer than the story shows, and no more than the visitor struck. */
function lostPods(_, { app, lost, total: count }, step) {
  const moments = momentsOf(step);
  const wasStruck = ({ node }) => moments.some((truth) => isSilent(truth, node) || truth.cordoned.includes(node));
  return moments.some((before) => {
    const pods = readyPods(before, app);
    const countDown = (truth) => pods.filter((pod) => isDown(truth, pod.node) && truth.pods.some(({ key, deleted }) => key === pod.key && !deleted)).length;
    const shown = step.story.filter(({ truth }) => areFailing(truth, { services: app })).map(({ truth }) => countDown(truth));
    return pods.length === count && Math.max(1, ...shown) <= lost && lost <= pods.filter(wasStruck).length;
  });
}

/** Whether a wait is that of a pod on those nodes. */
const isWait = (truth, { node, nodes = node, time }) =>
  list(nodes).every((name) => truth.notReady.includes(name)) && truth.pods.some((pod) => list(nodes).includes(pod.node) && pod.tolerates === time);

const isCount = ({ failed }, { count }, { before }) => Math.abs(failed - before.failed - count) <= 2;
const isLength = (_, { time }, { story }) => story.at(-1).at - story[0].since === time;
const leavesOut = ({ sentences }) => sentences.some(({ key }) => key.startsWith("why-left-out"));
const isCost = (truth, { count, time }, step) => !isFailing(truth.routes) && isLength(truth, { time }, step) && (leavesOut(step) || isCount(truth, { count }, step));
const failingMs = ({ visit: { rates }, story }) =>
  rates.reduce((sum, [at, rate], i) => sum + (rate && at >= story[0].since && at < story.at(-1).at ? rates[i + 1][0] - at : 0), 0);
const hasVoters = (truth, { up = truth.voters, total: all, needed = majorityOf(truth) }) => truth.voters === up && countVoters(truth) === all && majorityOf(truth) === needed;
const areOut = (truth, { nodes }) => list(nodes).every((name) => truth.machines[name].power !== "on" || truth.cables.some((ends) => ends.includes(name)));
const scaledTo = ({ templates }, { app, old, new: count }, step) =>
  templates[app].replicas === count && (momentsOf(step).some((truth) => truth.templates[app]?.replicas === old) || step.sentences[0].key === "why-autoscaled");
const isRollingOut = (truth, { app }, { before }) => app in truth.templates && (truth.templates[app].old > 0 || podsOfApp(truth, app).length !== podsOfApp(before, app).length || truth.templates[app].image !== before.templates[app]?.image);

/** Check a value as `helm get values` prints it, before and after the Helm command that was typed last. */
function helmDid(check) {
  return ({ releases }, params, { visit, at }) => {
    const [, verb, name] = visit.actions.findLast((each) => each.at <= at && each.line.startsWith("helm")).line.split(" ");
    const read = (values) => params.value.split(".").reduce((table, key) => table?.[key], values)?.toString();
    const [was, is] = [-2, -1].map((i) => releases[name]?.at(i) ?? {}).map(({ given, all }) => ({ given: read(given), all: read(all) }));
    return (params.verb ?? verb) === verb && check(was, is, params);
  };
}

/** When each sentence is true. The keys are in simulation/why/sentences.py, or are the ledger's own. */
const SENTENCES = {
  "machine-off": hasPower(["off"]),
  "machine-off-several": hasPower(["off"]),
  "zone-off": zoneHasPower(["off"]),
  "machine-booting": hasPower(["booting"]),
  "machine-booting-several": hasPower(["booting"]),
  "zone-booting": zoneHasPower(["booting", "on"]),
  "network-cut": (truth, { node }) => isDown(truth, node),
  "network-healed": ({ machines }, { node }) => machines[node].isOnline,
  "cable-cut": isCabled,
  "cable-healed": (truth, params) => !isCabled(truth, params),
  "process-killed": ({ machines }, { node, process }) => machines[node].stopped.includes(process),
  "process-started": ({ machines }, { node, process }) => !machines[node].stopped.includes(process),
  "only-pod": (truth, { app }, step) => ranThere(truth, { app, lost: 1, total: 1 }, step),
  "only-pod-left": (truth, { app }, step) => ranThere(truth, { app, lost: 1, total: 1 }, step),
  "only-needed-pod": (truth, { app, services }, step) => ranThere(truth, { app, lost: 1, total: 1 }, step) && wasCalled(step, app, services),
  "pods-there": ranThere,
  "only-proxy": (truth, { gateway }, step) => ranThere(truth, { app: proxyOf(gateway), lost: 1, total: 1 }, step),
  "no-second-proxy": (truth, { gateway }, step) => lostPods(truth, { app: proxyOf(gateway), lost: 1, total: 1 }, step),
  "no-proxy": (truth, { gateway }) => !readyPods(truth, proxyOf(gateway)).length,
  "proxy-deleted": (truth, { gateway }) => !truth.services.some((name) => name.startsWith(`envoy-default-${gateway}-`)),
  "harm-no-controller": (truth, { service }) => areFailing(truth, { services: service }) && !readyPods(truth, "envoy-gateway").length,
  "no-second-pod": (truth, { app }, step) => lostPods(truth, { app, lost: 1, total: 1 }, step) && !podsOfApp(step.before, app).some(({ hasClaim }) => hasClaim),
  "tied-to-node": (truth, { app, node }, step) =>
    lostPods(truth, { app, lost: 1, total: 1 }, step) && momentsOf(step).some((each) => podsOfApp(each, app).some((pod) => pod.hasClaim && pod.node === node)),
  "disk-filled": (_, { node, percent }, step) => actionsOf(step).some(({ line }) => line === `fill-disk ${node} ${percent}%`),
  "no-disk": (truth, { app, node }, step) => podsOfApp(step.before, app).some((pod) => pod.node === node) && step.visit.actions.some(({ line }) => line.startsWith(`fill-disk ${node} `)),
  "all-pods-there": (truth, { app }, step) => countsOf(step, app).some((count) => ranThere(truth, { app, lost: count, total: count }, step)),
  "none-left": (truth, { app }, step) => countsOf(step, app).some((count) => lostPods(truth, { app, lost: count, total: count }, step)),
  "too-few-left": lostPods,
  "hasty-drain": (truth, { app }, step) => truth.templates[app].replicas > 1 && momentsOf(step).some((each) => !readyPods(each, app).length),
  "no-headroom": (_, { app }, step) => momentsOf(step).some((truth) => isOverloaded(truth, app)),
  "early-traffic": (truth, { app }) => podsOfApp(truth, app).some(({ probes }) => !probes.includes("readiness")),
  "early-exit": (truth, { app }, { before }) => podsOfApp(before, app).some(({ key }) => !readyPods(truth, app).some((pod) => pod.key === key)),
  ingress: (truth) => isFailing(truth.routes) && controllersOf(truth).some(({ node }) => isDown(truth, node)),
  "listed-ready": (truth, { nodes }) => list(nodes).every((node) => !isNotReady(truth, { node })),
  grace: (truth) => truth.nodes.some((node) => isSilent(truth, node) && !isNotReady(truth, { node })),
  "not-ready": isNotReady,
  waited: isWait,
  "several-waited": isWait,
  "no-controller": ({ controller, writes }) => !controller || !writes,
  evicted: hasEvicted,
  hastened: hasEvicted,
  tainted: hasEvicted,
  drained: (truth, { app, node }, step) => truth.cordoned.includes(node) && momentsOf(step).some((each) => podsOfApp(each, app).some((pod) => pod.node === node)),
  replaced: hasNewPod,
  "pod-scheduled": hasNewPod,
  "no-owner": (truth, { app }) => podsOfApp(truth, app).every(({ deleted, isOwned }) => deleted && !isOwned),
  held: (truth, { app }) => podsOfApp(truth, app).some(({ deleted, node }) => deleted && isSilent(truth, node)),
  "no-worker": (truth, { app }) => podsOfApp(truth, app).some(({ node }) => !node),
  "image-pull-failed": (truth, { app, image }) => podsOfApp(truth, app).some((pod) => pod.image === image && !pod.ready),
  "container-crashes": hasExit("Error"),
  "container-killed": (_, { app }, step) => actionsOf(step).some(({ line }) => line === `kill-container pod/${app}`),
  "memory-leaks": (_, { app }, step) => actionsOf(step).some(({ line }) => line.startsWith(`leak ${app} `)),
  "container-exited": hasExit("Completed"),
  "out-of-memory": hasExit("OOMKilled"),
  "probe-killed": (truth, { app, probe }) => podsOfApp(truth, app).some(({ probes, exits }) => probes.includes(probe) && exits.length),
  "no-endpoints": (truth, { service }) => podsOf(truth, service).every(({ ready, deleted }) => !ready || deleted),
  listed: (truth, { service }) => podsOf(truth, service).some(({ ready }) => ready),

  "service-failed": areFailing,
  "dependency-failed": (truth, { service, services }, step) => areFailing(truth, { services }) && wasCalled(step, service, services),
  dependency: (_, { service, services }, step) => wasCalled(step, service, services),
  "also-hurt": (_, { service }, step) => wasNeeded(step, service) && [undefined, service].includes(stoppedApp(step)),
  "made-worse": (_, __, step) => step.isEarlier || actionsOf(step).some(({ line }) => step.visit.outage.without.some(([each, rest]) => each === line && rest < step.visit.outage.failed)),
  "made-route-worse": (_, { route }, step) =>
    actionsOf(step).some(({ line }) => step.visit.outage.without.some(([each, , rests]) => each === line && (rests[route] ?? 0) < step.visit.outage.routes[route])),
  "requests-failed": ({ routes }) => isFailing(routes),
  "still-failing": ({ routes }) => isFailing(routes),
  overloaded: (truth, { app }) => isOverloaded(truth, app),
  "harm-overloaded": (truth, { services }) => list(services).every((name) => isOverloaded(truth, name)),
  "harm-stopping": isHurt,
  "harm-not-listening": isHurt,
  "harm-app-error": isHurt,
  "harm-policy": isHurt,
  "harm-cable": (truth, { service }, step) => (service === "kube-dns" ? isCutOffFromDns(truth) : isHurt(truth, { service }, step) && truth.cables.length),
  "harm-no-service": ({ services }, { service }) => !services.includes(service),
  "harm-unknown-host": (truth, { service }) => podsOf(truth, service).some(({ key }) => truth.cannotCall.includes(key)),
  "harm-dns": (truth) => !podsOf(truth, "kube-dns").length || podsOf(truth, "kube-dns").some((pod) => !pod.ready || pod.deleted || !responds(truth, pod)),
  "harm-ingress": (truth) => isFailing(truth.routes) && (truth.cables.length || truth.rotation.some((key) => !controllersOf(truth).some((pod) => pod.key === key && !pod.deleted && responds(truth, pod)))),
  "harm-no-ingress": ({ rotation }) => !rotation.length,
  unharmed: (truth, params, step) => isLength(truth, params, step) && isCount(truth, { count: 0 }, step),
  cost: isCost,
  "brief-cost": (truth, { seconds, ...cost }, step) => isCost(truth, cost, step) && (leavesOut(step) || Math.abs(failingMs(step) / 1000 - seconds) <= 1),
  "no-customers": (truth, params, step) => isCost(truth, params, step) && truth.routes.some(({ rps }) => !rps),
  "so-far": (truth, { count }, step) => !isFailing(truth.routes) && (leavesOut(step) || isCount(truth, { count }, step)),
  "left-out": (_, { count }, { visit }) => count < visit.actions.length,

  "already-out": areOut,
  voters: hasVoters,
  restored: (truth, params) => hasVoters(truth, params) && truth.writes,
  "no-quorum": ({ writes }) => !writes,
  "no-quorum-without": (truth, { nodes, ...count }) => areOut(truth, { nodes }) && hasVoters(truth, count) && !truth.writes,
  "can-save": ({ writes }) => writes,
  "cannot-save": ({ writes }) => !writes,
  "nothing-heals": (truth, params) => hasVoters(truth, params) && !truth.writes,
  "power-on": (truth, { count, nodes }) => hasPower(["off"])(truth, { nodes }) && truth.voters + count === majorityOf(truth),
  "pods-stay": ({ routes }) => !isFailing(routes),
  "office-vacant": (truth, { office, node }, step) => momentsOf(step).some(({ offices }) => offices[office] === node) && areOut(truth, { nodes: node }),
  "office-lost": (truth, { office }) => office in truth.offices && !truth.writes,
  "office-taken": ({ offices }, { office, node }) => offices[office] === node,
  timeout: (_, { node }, { story }) => votersOf(story.at(-1).truth, node).includes(node),
  "asked-for-votes": (truth, { node }) => votersOf(truth, node).join() === node,
  voted: (truth, { node, voters }) => list(voters).every((name) => votersOf(truth, node).includes(name)),
  won: (truth, { node, up, total: all }) => votersOf(truth, node).length === up && countVoters(truth) === all,

  command: wasTyped,
  then: wasTyped,
  "made-stuck": (truth, { app }) => podsOfApp(truth, app).some(({ ready }) => !ready) || readyPods(truth, app).length < truth.templates[app].replicas,
  earlier: (_, { command }, { visit, story }) => visit.actions.some(({ at, line }) => at <= story[0].since && isQuoteOf(line, command)),
  helped(truth, params, step) {
    const { rates } = step.visit;
    const [, before] = rates.findLast(([at]) => at < step.since);
    const hasEffect = step.sentences.some(({ key }) => key === "why-hastened") || rates.some(([at, rate], i) => at >= step.since && before && rate < rates[i - 1][1]);
    return wasTyped(truth, params, step) && hasEffect;
  },
  traffic: changedLoad,
  ramp: changedLoad,
  scaled: scaledTo,
  autoscaled: scaledTo,
  usage: (_, { metric, used, goal }) => metric && used !== goal,
  rollout: isRollingOut,
  rollback: isRollingOut,
  "rollout-waits": ({ templates }, { app, count }) => templates[app].old === count,
  "rollout-waits-one": ({ templates }, { app }) => templates[app].old === 1,
  "undo-release": (truth, { command }, { sentences }) => command === undoOf(truth, sentences[0].params.app),
  undo: (truth, { command }, { sentences }) => command === undoOf(truth, sentences[0].params.app),

  "helm-value-lost": helmDid((was, is, { old, new: now }) => was.given === old && !is.given && is.all === now),
  "helm-value-left-out": helmDid((was, is) => was.given && !is.given),
  "helm-value-removed": helmDid((was, is) => was.all && !is.all),
  "helm-value-set": helmDid((was, is, { new: now }) => was.all !== now && is.all === now),
  "helm-default-changed": helmDid((was, is, { new: now }) => was.all !== now && is.all === now && !is.given),
};

export const STORY_LAWS = {
  "each step of Why? is true at its moment": {
    *check(step) {
      for (const { key, params } of step.sentences) {
        // The tests of simulation/projection/problems check the words of each problem.
        if (!key.startsWith("problem-")) yield* judgeSentence(key, SENTENCES[key.replace(/^why-/, "")], params, step);
      }
      yield ["a recovered app has no diagnosis", !step.sentences[0].key.endsWith("cost") || step.sentences.every(({ key }) => !key.startsWith("problem-"))];
      yield ["color", (step.level === "bad") === isFailing(step.truth.routes)];
    },
    plant: ({ before }) => ({ truth: before }),
  },

  "causes come before their effects, in phases that add up": {
    *check({ story, at, since, causes, text }) {
      const isInOrder = (times) => times.every((time, i) => !i || times[i - 1] <= time);
      const seconds = phaseLengths(story).reduce((sum, length) => sum + length, 0) / 1000;
      yield ["steps", story.length <= STEPS_MAX && since <= at && isInOrder(story.map((step) => step.at))];
      yield ["phases", isInOrder(story.flatMap((step) => [step.since, step.until]))];
      yield ["lengths", seconds === Math.floor((story.at(-1).until - story[0].since) / 1000)];
      yield ["evidence", isInOrder([...causes.toReversed(), at])];
      yield ["hashes", !/-[b-z2-9]{8,10}-\w{5}\b/.test(text)];
    },
    plant: ({ story }) => ({ story: story.toReversed() }),
  },
};

/** Whether a story names an action: by its command, or by what it struck. */
function isNamed(line, story, text) {
  const [verb, ...targets] = line.split(" ");
  if (verb === "kubectl" || verb === "helm") return story.some(({ sentences: [{ params }] }) => params.command?.startsWith(line.slice(0, 90)) || (params.command?.endsWith("…") && line.startsWith(params.command.slice(0, -1))));
  if (verb === "load") return text.includes(`to ${targets[0].split("/")[0]} requests`);
  const sentences = story.flatMap((step) => step.sentences).filter(({ key }) => /-(off|cut|killed|booting|healed|started|filled|several|without)$/.test(key));
  const struck = sentences.flatMap(({ params }) => Object.values(params).flatMap((value) => list(String(value))));
  return struck.includes(targets[0].replace("zone/", ""));
}

/** `without` has each action during the outage, with the requests that would still have failed if it hadn't happened. */
export const OUTAGE_LAWS = {
  "a story names every cause of a tenth of the failed requests, or of most of a route's, or says how many it left out": {
    *check({ story, text, failed, routes, without }) {
      if (failed < 10) return;
      yield ["there is a story", story.length > 0];
      // A story only replays three actions, so among more it may miss what held up a quiet route.
      const dominates = (rests) => without.length <= 4 && Object.entries(routes).some(([name, count]) => count >= 10 && (rests[name] ?? 0) <= count / 4);
      const unnamed = without.filter(([line, rest, rests]) => (rest <= 0.9 * failed || dominates(rests)) && !isNamed(line, story, text));
      const admitted = story.at(-1)?.sentences.find(({ key }) => key.startsWith("why-left-out"));
      yield [unnamed.map(([line]) => line).join(", "), unnamed.length <= (admitted ? (admitted.params.count ?? 1) : 0)];
    },
    plant: ({ story }) => ({ story: story.slice(1) }),
  },

  "a story names an earlier command without which nothing would be failing now": {
    *check({ story, text, conditions }) {
      if (conditions.length) yield [conditions.join(", "), conditions.some((line) => isNamed(line, story, text))];
    },
    plant: ({ story }) => ({ story: story.filter(({ sentences }) => sentences[0].key !== "why-earlier") }),
  },
};
