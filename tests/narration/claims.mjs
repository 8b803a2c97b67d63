// When each of the caption's claims is true. The keys are in static/js/views/stage/caption/claims.ts.

import { amount } from "../../static/js/views/stage/model/amounts.ts";

/** Fewer requests per second than this count as none. */
export const RATE_MIN = 0.5;

export const total = (routes, field) => routes.reduce((sum, route) => sum + route[field], 0);
export const isDown = ({ machines }, node) => machines[node]?.power !== "on" || !machines[node].isOnline;
export const podsOf = ({ pods }, service) => pods.filter(({ services }) => services.includes(service));
export const controllersOf = ({ pods }) => pods.filter(({ key }) => key.startsWith("ingress-nginx/"));
export const proxiesOf = ({ pods }) => pods.filter(({ key }) => key.startsWith("envoy-gateway-system/envoy-default-"));
export const responds = (truth, { key, node }) => Boolean(truth.running[key]) && !isDown(truth, node);

export const isSilent = ({ machines }, name) => !machines[name].isHeard;
/** Every call starts with a DNS lookup. */
export const isCalledBy = (truth, service, caller) =>
  truth.calls.some(([pod, callee]) => [callee, "kube-dns"].includes(service) && podsOf(truth, caller).some(({ key }) => key === pod));
export function isCutOffFromDns(truth) {
  const clients = truth.pods.filter(({ key }) => truth.calls.some(([pod, , fails]) => fails && pod === key));
  return truth.cables.some((ends) => [clients, podsOf(truth, "kube-dns")].every((pods) => pods.some(({ node }) => ends.includes(node))));
}
export const votersOf = ({ ballots }, node) => Object.keys(ballots).filter((name) => ballots[name].join() === `${ballots[node][0]},${node}`);
export const countVoters = ({ ballots }) => Object.keys(ballots).length;
export const majorityOf = (truth) => Math.floor(countVoters(truth) / 2) + 1;

/** Yield whether a sentence is true. Its check has to read every parameter, so no number or name goes unchecked. */
export function* judgeSentence(key, check, params = {}, screen) {
  const unread = new Set(Object.keys(params));
  const watched = new Proxy(params, { get: (_, name) => (unread.delete(name), params[name]) });
  if (check) yield [key, Boolean(check(screen.truth, watched, screen))];
  for (const name of unread) yield [`nothing checks the ${name} of ${key}`, false];
}

/** Whether an outage's count and duration are those since a moment when no request failed. */
export function costs({ calm, actedAt, recoveries }, { n, ms }) {
  const now = calm.at(-1);
  if (n) return calm.some(({ failed, failingMs }) => Math.abs(now.failed - failed - n) <= 2 && Math.abs(now.failingMs - failingMs - ms) <= 1_000);
  const ends = [...recoveries.map((second) => 1000 * second), ...actedAt];
  return actedAt.some((start) => now.at <= start + 2_000 && ends.some((end) => Math.abs(end - start - ms) <= 2_000));
}

export const undoOf = ({ templates }, app) => (templates[app].release ? `helm history ${templates[app].release}` : `kubectl rollout undo deployment/${app}`);
const undoesRollout = ({ templates }, { command }) => Object.entries(templates).some(([app, { old }]) => old > 0 && command === undoOf({ templates }, app));
const routesTo = ({ routes }, names) => routes.filter(({ service }) => !names.length || names.includes(service));
const livePods = (truth, service) => podsOf(truth, service).filter(({ deleted }) => !deleted);
const podsNamed = ({ pods }, app) => pods.filter(({ key, deleted }) => key.startsWith(`default/${app}-`) && !deleted);
const unplaced = ({ pods }) => pods.filter(({ node, deleted }) => !node && !deleted);
const isUnharmed = ({ routes }) => total(routes, "failed") + total(routes, "slow") < RATE_MIN;
const isOff = (truth, name) => truth.machines[name].power === "off";
const countNotReady = (truth, names) => names.filter((name) => truth.notReady.includes(name)).length;
const hasNoFailedPod = ({ pods }) => pods.every(({ phase, deleted }) => phase !== "Failed" || deleted);
const cannotSave = ({ writes }) => !writes;
const tagOf = (image) => image.split(":")[1] ?? "latest";
const podCalled = ({ pods }, name) => pods.find(({ key }) => key.endsWith(`/${name}`));
const staying = ({ pods }, names) => pods.filter(({ node, deleted }) => names.includes(node) && !deleted);
const areLost = (truth, { names }) => names.every((name) => isSilent(truth, name));
/** Whether a Service gets requests that fail, from customers or from another app. */
const isFailed = (truth, name) =>
  total(routesTo(truth, [name]), "failed") > 0 || (truth.dependencies.includes(name) && total(truth.routes, "failed") > 0);
const hasErrors = (truth, { name }) => isFailed(truth, name);

const isAtLimit = ({ cpuUsed }, { key, cpuLimit }) => Boolean(cpuLimit) && cpuUsed[key] >= 0.95 * cpuLimit;

/** A limit is only named if a pod has reached it, and it has to be named if every pod has. */
function namesLimit(truth, name, limit) {
  const pods = podsOf(truth, name);
  if (limit) return pods.some((pod) => isAtLimit(truth, pod) && pod.cpuLimit === limit);
  return !pods.length || !pods.every((pod) => isAtLimit(truth, pod) && pod.cpuLimit === pods[0].cpuLimit);
}

function wasEvicted({ pods }, name) {
  const there = pods.filter(({ node }) => node === name);
  return there.length > 0 && there.every(({ deleted }) => deleted);
}

/** A count of Pending pods may leave out the system's, and those that the scheduler hasn't tried yet. */
const arePending = (truth, { n }, { beat }) => Boolean(beat) || (n > 0 && n <= unplaced(truth).length);
const workersIn = ({ machines }, zone) => Object.keys(machines).filter((name) => name.startsWith("worker-") && machines[name].zone === zone);
const areInZone = (truth, { names, zone }) =>
  names.map((name) => podsNamed(truth, name)).every((pods) => pods.length && pods.every(({ node }) => workersIn(truth, zone).includes(node)));

export const CLAIMS = {
  "requests-fail": (truth, { n, names, needs }) =>
    (!needs || !names.length || names.every((name) => isCalledBy(truth, needs, name)) || !truth.services.includes(needs)) &&
    Math.abs(n - (100 * total(routesTo(truth, names), "failed")) / total(routesTo(truth, names), "rps")) <= 1.5 &&
    names.every((name) => total(routesTo(truth, [name]), "failed") > 0),
  "requests-slow": (truth, { names }) => names.every((name) => total(routesTo(truth, [name]), "slow") >= RATE_MIN),
  "others-served": ({ routes }) => routes.some(({ served }) => served.length),
  unpreventable: (truth) => controllersOf(truth).some(({ node }) => !truth.machines[node]?.isHeard),
  autoscaled: ({ deployments }, { name, n }) => !deployments[name] || deployments[name][0].endsWith(`/${n}`),
  "autoscaler-saw": (truth, { metric, used, target }) => Boolean(metric) && used !== target,
  unaffected: isUnharmed,
  "all-served": isUnharmed,
  "apps-unaffected": isUnharmed,
  // These only say what the lab doesn't know, so the truth can't contradict them.
  "customers-may-fail": () => true,
  "app-may-fail": (truth, { name }) => Boolean(name),
  doubt: (truth, { reason }) => Boolean(reason.params.app),
  guessed: (truth, { names }) => names.length > 0,
  "guessed-capacity": (truth, { name, n }) => Boolean(name) && n > 0,
  "only-pod": (truth, { name, app }) => isOff(truth, name) && podsOf(truth, app).map(({ node }) => node).join() === name,
  "to-lost-ingress": (truth, { name, n }) => {
    const there = controllersOf(truth).filter(({ key, node }) => node === name && truth.rotation.includes(key));
    return isDown(truth, name) && Math.abs(n - (100 * there.length) / truth.rotation.length) <= 1.5;
  },
  "no-ingress": ({ rotation }) => !rotation.length,
  "only-proxy": (truth, { name }) => isOff(truth, name) && proxiesOf(truth).map(({ node }) => node).join() === name,
  "proxy-down": (truth) => !proxiesOf(truth).length || proxiesOf(truth).some((pod) => !pod.ready || pod.deleted || !responds(truth, pod)),
  "stale-proxies": (truth) =>
    !truth.pods.some((pod) => pod.key.startsWith("envoy-gateway-system/envoy-gateway-") && pod.ready && responds(truth, pod) && truth.writes),
  "no-listener": ({ routes }) => routes.some(({ errors }) => errors.includes("connect-timeout")),
  dns: (truth) => !podsOf(truth, "kube-dns").length || podsOf(truth, "kube-dns").some((pod) => !pod.ready || !responds(truth, pod)),
  "no-pods": (truth, { name }) => !livePods(truth, name).length,
  unready: (truth, { name }) => !livePods(truth, name).some((pod) => pod.ready && responds(truth, pod)),
  unlisted: (truth, { name }) => livePods(truth, name).some(({ key }) => truth.running[key]),
  overloaded: (truth, { name, limit }) =>
    namesLimit(truth, name, limit) &&
    (truth.dependencies.includes(name) || routesTo(truth, [name]).some(({ errors }) => errors.includes("overloaded"))),
  "no-service": ({ services }, { name }) => !services.includes(name),
  stopping: hasErrors,
  "not-listening": hasErrors,
  cable: (truth, { name }) => (name === "kube-dns" ? isCutOffFromDns(truth) : truth.cables.length > 0 && isFailed(truth, name)),
  error: (truth, { name, cause }) => routesTo(truth, name ? [name] : []).some(({ errors }) => errors.includes(cause)) || truth.dependencies.includes(name),
  "unknown-host": (truth, { name }) => podsOf(truth, name).some(({ key }) => truth.cannotCall.includes(key)),
  // The tests of simulation/projection/problems check the words of each reason.
  problem: (truth, { name, service, reason }) =>
    Boolean(reason.key) && (Boolean(service) || name in truth.templates || truth.jobs.includes(name) || truth.pods.some(({ key }) => key.includes(`/${name}`)) || !isUnharmed(truth)),
  off: (truth, { name }) => isOff(truth, name),
  booting: ({ machines }, { name }) => machines[name].power === "booting",
  cut: ({ machines }, { name }) => machines[name].power === "on" && !machines[name].isHeard,
  stopped: ({ machines }, { name, process }) => machines[name].stopped.includes(process),
  "zone-off": ({ machines }, { zone, names }) =>
    names.every((name) => machines[name].zone === zone) && Object.values(machines).every((each) => each.zone !== zone || each.power === "off"),
  "workers-failed": ({ machines }, { names }) =>
    names.every((name) => !machines[name].isHeard) &&
    Object.entries(machines).every(([name, { power, stopped }]) => name.startsWith("cp-") || names.includes(name) || !(power === "off" || stopped.includes("kubelet"))),
  "survivors-overloaded": (truth, { isThrottled }) =>
    (!isThrottled || truth.pods.some((pod) => isAtLimit(truth, pod))) &&
    (truth.dependencies.length > 0 || truth.routes.some(({ errors }) => errors.includes("overloaded"))),
  "not-replaced": ({ pods }, { name, node }) => pods.some((pod) => pod.key.endsWith(`/${name}`) && pod.node === node && pod.deleted),
  starting: ({ pods, cannotCall, machines }) =>
    pods.some(({ key, node, ready, deleted }) => machines[node]?.power === "on" && !ready && !deleted && !cannotCall.includes(key)),
  "new-version": (truth, { name, old, version }) =>
    !truth.paused.includes(name) && tagOf(truth.templates[name].image) === version && podsNamed(truth, name).some(({ image }) => tagOf(image) === old),
  "rolling-out": ({ templates }, { name, old }) => !templates[name] || templates[name].old === old,
  undo: undoesRollout,
  "undo-release": undoesRollout,
  "rollout-stuck": ({ templates }, { name }) => templates[name].isStuck,
  "running-in": (truth, { name, n }) => podsNamed(truth, name).filter(({ ready }) => ready).length === n,
  "pods-ready": (truth, { name, n, all }) =>
    truth.deployments[name] ? truth.deployments[name][0] === `${n}/${all}` : n < all && podsNamed(truth, name).filter(({ ready }) => ready).length === n,
  "pod-status": (truth, { name, status }) => podCalled(truth, name)?.status === status,
  "keeps-failing": (truth, { name, status }) => truth.pods.some((pod) => pod.key.includes(`/${name}`) && pod.status === status),
  "out-of-memory": (truth, { name }) => truth.pods.some((pod) => pod.key.includes(`/${name}`) && /CrashLoopBackOff|OOMKilled/.test(pod.status)),
  "delete-to-replace": (truth, { name }) => truth.pods.some((pod) => pod.key.endsWith(`/${name}`) && !pod.ready && !pod.deleted),
  "no-owner": (truth, { name }) => podCalled(truth, name)?.deleted && !podCalled(truth, name).isOwned,
  "pods-stay": (truth, { name }) => wasEvicted(truth, name),
  "drain-blocked": ({ pods, refused }, { name }) => pods.some(({ key, node }) => node === name && refused.includes(key)),
  uncordon: ({ cordoned }, { name }) => cordoned.includes(name),
  "rollout-paused": ({ paused }, { name }) => paused.includes(name),
  healthy: hasNoFailedPod,
  "not-ready": (truth, { name }) => truth.notReady.includes(name),
  evicted: (truth, { name }) => wasEvicted(truth, name),
  unnoticed: (truth, { names }) => countNotReady(truth, names) === 0,
  "partly-noticed": (truth, { names, n }) => countNotReady(truth, names) === n,
  "partly-evicted": (truth, { names, n }) => names.filter((name) => wasEvicted(truth, name)).length === n,
  waits(truth, { names, ms }, { scene }) {
    const hurt = scene.caption.claims.flatMap(({ key, params }) => ({ "requests-fail": params?.names, "only-pod": [params?.app] })[key] ?? []);
    const victims = hurt.flatMap((name) => podsOf(truth, name)).filter(({ node }) => names.includes(node));
    const isKnown = victims.length > 0 && !truth.dependencies.length;
    const waits = (isKnown ? victims.filter(({ deleted }) => !deleted) : staying(truth, names)).map(({ tolerates }) => tolerates ?? Infinity);
    const isWait = isKnown ? Math.min(...waits) === ms : waits.includes(ms);
    return truth.writes && isWait && countNotReady(truth, names) === names.length && !names.some((name) => wasEvicted(truth, name));
  },
  tolerated: (truth, { names }) => staying(truth, names).some(({ tolerates }) => tolerates === null),
  deleted: ({ nodes, machines }, { names = Object.keys(machines) }) => names.some((name) => !nodes.includes(name)),
  unregistered: ({ nodes }, { name }) => !nodes.includes(name),
  "too-many": (truth, params) => areLost(truth, params) && truth.notReady.length > 2,
  "no-controller": ({ controller, writes }) => !controller || !writes,
  "nothing-replaces": (truth, params) => areLost(truth, params) && !truth.writes,
  "do-not-fit": arePending,
  "awaits-zone": (truth, { n, zone }, { beat }) =>
    workersIn(truth, zone).every((name) => truth.notReady.includes(name) || !truth.nodes.includes(name)) &&
    n > 0 && (Boolean(beat) || unplaced(truth).filter(({ key }) => truth.protections[key]?.isKeptApart).length >= n),
  "in-one-zone": areInZone,
  "stay-in-zone": (truth, params) =>
    areInZone(truth, params) && params.back !== params.zone && workersIn(truth, params.back).every((name) => !isDown(truth, name) && !truth.notReady.includes(name)),
  pending: arePending,
  "no-room": (truth, { n, amount: asked }, screen) =>
    arePending(truth, { n }, screen) &&
    (Boolean(screen.beat) || unplaced(truth).some(({ requests }) => ["cpu", "memory"].some((each) => amount(each, requests[each] ?? 0) === asked))),
  "app-pending": (truth, { name }) => livePods(truth, name).some(({ node }) => !node),
  recovered: (truth, params) => costs(truth, params) && isUnharmed(truth) && truth.routes.every(({ rps }) => rps),
  "plane-down": cannotSave,
  "too-few-voters": (truth, { n, all }) =>
    !truth.writes && all === countVoters(truth) && n === Object.keys(truth.ballots).filter((name) => truth.machines[name].power === "on").length,
  split: (truth, { quorum }) => !truth.writes && truth.voters < quorum && quorum === majorityOf(truth),
  requests: ({ ballots }, { names }, { beat }) => names.every((name) => ballots[name][0] >= beat.term - 1 && name in beat.votes),
  replies: (truth, { quorum }) => quorum === majorityOf(truth),
  won: (truth, { name, n, all }) => all === countVoters(truth) && majorityOf(truth) <= n && n <= votersOf(truth, name).length,
  spare: ({ spare }, { n }) => spare === n,
  "cannot-save": cannotSave,
  "can-save": ({ writes }) => writes,
  "power-on"(truth, { n, names }) {
    const booting = Object.keys(truth.ballots).filter((name) => truth.machines[name].power === "booting");
    return names.every((name) => isOff(truth, name)) && truth.voters + booting.length + n === majorityOf(truth);
  },
  "power-on-worker": (truth, { name }) => isOff(truth, name),
  "works-with": (truth, { n, all }) => truth.writes && truth.voters === n && all === countVoters(truth),
  "pull-fails": (truth, { name, image }) => podsNamed(truth, name).some((pod) => pod.image === image && !truth.running[pod.key]),
  "rolled-out": (truth, { name, version }) => podsNamed(truth, name).every(({ image }) => tagOf(image) === version),
  "no-apps": ({ pods, running }) => hasNoFailedPod({ pods }) && !pods.some(({ key, deleted }) => key.startsWith("default/") && running[key] && !deleted),
  "workers-run": (truth, { n, names }) =>
    new Set(names.flatMap((name) => podsNamed(truth, name)).map(({ key }) => truth.running[key])).size === n,
};
