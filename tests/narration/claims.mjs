// When each of the caption's claims is true. The keys are in static/js/views/stage/caption/claims.ts.

/** Fewer requests per second than this count as none. */
export const RATE_MIN = 0.5;

export const total = (routes, field) => routes.reduce((sum, route) => sum + route[field], 0);
export const isDown = ({ machines }, node) => machines[node]?.power !== "on" || !machines[node].isOnline;
export const podsOf = ({ pods }, service) => pods.filter(({ services }) => services.includes(service));
export const controllersOf = ({ pods }) => pods.filter(({ key }) => key.startsWith("ingress-nginx/"));
export const responds = (truth, { key, node }) => Boolean(truth.running[key]) && !isDown(truth, node);

const routesTo = ({ routes }, names) => routes.filter(({ service }) => !names.length || names.includes(service));
const livePods = (truth, service) => podsOf(truth, service).filter(({ deleted }) => !deleted);
const podsNamed = ({ pods }, app) => pods.filter(({ key, deleted }) => key.startsWith(`default/${app}-`) && !deleted);
const unplaced = ({ pods }) => pods.filter(({ node, deleted }) => !node && !deleted);
const isUnharmed = ({ routes }) => total(routes, "failed") + total(routes, "slow") < RATE_MIN;
const isOff = (truth, name) => truth.machines[name].power === "off";
const countNotReady = (truth, names) => names.filter((name) => truth.notReady.includes(name)).length;
const hasNoFailedPod = ({ pods }) => pods.every(({ phase, deleted }) => phase !== "Failed" || deleted);
const cannotSave = ({ writes }) => !writes;

function wasEvicted({ pods }, name) {
  const there = pods.filter(({ node }) => node === name);
  return there.length > 0 && there.every(({ deleted }) => deleted);
}

/** A count of Pending pods may leave out the system's, and those that the scheduler hasn't tried yet. */
const arePending = (truth, { n }, { beat }) => Boolean(beat) || (n > 0 && n <= unplaced(truth).length);

export const CLAIMS = {
  "requests-fail": (truth, { n, names }) =>
    Math.abs(n - (100 * total(routesTo(truth, names), "failed")) / total(routesTo(truth, names), "rps")) <= 1.5 &&
    names.every((name) => total(routesTo(truth, [name]), "failed") > 0),
  "requests-slow": (truth, { names }) => names.every((name) => total(routesTo(truth, [name]), "slow") >= RATE_MIN),
  "others-served": ({ routes }) => routes.some(({ served }) => served.length),
  unpreventable: (truth) => controllersOf(truth).some(({ node }) => !truth.machines[node]?.isHeard),
  autoscaled: ({ deployments }, { name, n }) => !deployments[name] || deployments[name][0].endsWith(`/${n}`),
  unaffected: isUnharmed,
  "all-served": isUnharmed,
  "apps-unaffected": isUnharmed,
  "only-pod": (truth, { name, app }) => isOff(truth, name) && podsOf(truth, app).map(({ node }) => node).join() === name,
  "to-lost-ingress": (truth, { name, n }) => {
    const there = controllersOf(truth).filter(({ key, node }) => node === name && truth.rotation.includes(key));
    return isDown(truth, name) && Math.abs(n - (100 * there.length) / truth.rotation.length) <= 1.5;
  },
  "no-ingress": ({ rotation }) => !rotation.length,
  dns: (truth) => !podsOf(truth, "kube-dns").length || podsOf(truth, "kube-dns").some((pod) => !pod.ready || !responds(truth, pod)),
  "no-pods": (truth, { name }) => !livePods(truth, name).length,
  unready: (truth, { name }) => !livePods(truth, name).some((pod) => pod.ready && responds(truth, pod)),
  unlisted: (truth, { name }) => livePods(truth, name).some(({ key }) => truth.running[key]),
  overloaded: (truth, { name }) =>
    truth.dependencies.includes(name) || routesTo(truth, [name]).some(({ errors }) => errors.includes("overloaded")),
  off: (truth, { name }) => isOff(truth, name),
  booting: ({ machines }, { name }) => machines[name].power === "booting",
  cut: ({ machines }, { name }) => machines[name].power === "on" && !machines[name].isHeard,
  stopped: ({ machines }, { name, process }) => machines[name].stopped.includes(process),
  "zone-off": (truth, { names }) => names.every((name) => isOff(truth, name)),
  "workers-failed": ({ machines }, { names }) =>
    names.every((name) => !machines[name].isHeard) &&
    Object.entries(machines).every(([name, { power, stopped }]) => name.startsWith("cp-") || names.includes(name) || !(power === "off" || stopped.includes("kubelet"))),
  "survivors-overloaded": ({ routes, dependencies }) => dependencies.length > 0 || routes.some(({ errors }) => errors.includes("overloaded")),
  "not-replaced": ({ pods }, { name, node }) => pods.some((pod) => pod.key.endsWith(`/${name}`) && pod.node === node && pod.deleted),
  starting: ({ pods, cannotCall, machines }) =>
    pods.some(({ key, node, ready, deleted }) => machines[node]?.power === "on" && !ready && !deleted && !cannotCall.includes(key)),
  "new-version": ({ paused }, { name }) => !paused.includes(name),
  "rollout-paused": ({ paused }, { name }) => paused.includes(name),
  healthy: hasNoFailedPod,
  "not-ready": (truth, { name }) => truth.notReady.includes(name),
  evicted: (truth, { name }) => wasEvicted(truth, name),
  unnoticed: (truth, { names }) => countNotReady(truth, names) === 0,
  "partly-noticed": (truth, { names, n }) => countNotReady(truth, names) === n,
  "partly-evicted": (truth, { names, n }) => names.filter((name) => wasEvicted(truth, name)).length === n,
  waits(truth, { names }, { scene }) {
    const hurt = scene.caption.claims.find(({ key }) => key === "requests-fail")?.params.names ?? [];
    const victims = hurt.flatMap((name) => podsOf(truth, name)).filter(({ node }) => names.includes(node));
    const isAwaited = !victims.length || truth.dependencies.length > 0 || victims.some(({ deleted }) => !deleted);
    return truth.writes && isAwaited && countNotReady(truth, names) === names.length && !names.some((name) => wasEvicted(truth, name));
  },
  unregistered: ({ nodes }, { name }) => !nodes.includes(name),
  "too-many": ({ notReady }) => notReady.length > 2,
  "no-controller": ({ controller, writes }) => !controller || !writes,
  "do-not-fit": arePending,
  pending: arePending,
  "no-room": arePending,
  "app-pending": (truth, { name }) => livePods(truth, name).some(({ node }) => !node),
  recovered: (truth) => isUnharmed(truth) && truth.routes.every(({ rps }) => rps),
  "plane-down": cannotSave,
  "too-few-voters": cannotSave,
  split: ({ writes, voters }, { quorum }) => !writes && voters < quorum,
  "cannot-save": cannotSave,
  "can-save": ({ writes }) => writes,
  "power-on": (truth, { names }) => names.every((name) => isOff(truth, name)),
  "power-on-worker": (truth, { name }) => isOff(truth, name),
  "works-with": ({ writes, voters }, { n }) => writes && voters === n,
  "pull-fails": (truth, { name, image }) => podsNamed(truth, name).some((pod) => pod.image === image && !truth.running[pod.key]),
  "rolled-out": (truth, { name, version }) => podsNamed(truth, name).every(({ image }) => (image.split(":")[1] ?? "latest") === version),
  "no-apps": ({ pods, running }) => hasNoFailedPod({ pods }) && !pods.some(({ key, deleted }) => key.startsWith("default/") && running[key] && !deleted),
  "workers-run": (truth, { n, names }) =>
    new Set(names.flatMap((name) => podsNamed(truth, name)).map(({ key }) => truth.running[key])).size === n,
};
