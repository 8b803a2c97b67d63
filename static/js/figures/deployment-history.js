// What the controllers did to a Deployment's pods, read from the lab's recorded events.

/** The pods of one decision are created or deleted within this time. */
const DECISION_MS = 1_000;
/** After this long, the loop goes back to showing that there's nothing to do. */
const RECENT_MS = 300_000;
const VERBS = { "replicaset-creates": "created", "replicaset-deletes": "deleted" };

const eventsOf = (store) => Object.values(store.table("story"));
const nameOf = (event) => event.subject.split("/").at(-1);

/** Return each pod that a Deployment's ReplicaSets created or deleted, oldest first. */
function actionsOf(store, name) {
  return eventsOf(store)
    .filter(({ reason, subject }) => VERBS[reason.key] && subject.startsWith("Pod/default/") && reason.params.replicaset.replace(/-[^-]*$/, "") === name)
    .map((event) => {
      const { replicaset, wanted, have } = event.reason.params;
      return { at: event.at, verb: VERBS[event.reason.key], pod: nameOf(event), replicaset, wanted, counted: have };
    });
}

/** Return the controller's latest decision about one of a row's ReplicaSets, or null if it has been idle. */
export function latestDecision(store, row, now) {
  const actions = actionsOf(store, row.name);
  const last = actions.at(-1);
  if (!last || last.at < store.settings.opened || now - last.at > RECENT_MS) return null;
  if (!row.groups.some((group) => group.name === last.replicaset)) return null;
  const isSame = (action) => last.at - action.at < DECISION_MS && ["replicaset", "wanted", "counted"].every((field) => action[field] === last[field]);
  return { ...last, pods: actions.filter(isSame).map((action) => action.pod) };
}

/** Return the pods that have disappeared since a decision, each with the time of its creation. */
export function removedPods(store, name, decision) {
  const removed = eventsOf(store).filter(({ reason, at }) => reason.key === "kubelet-removes" && at > decision.at - DECISION_MS).map(nameOf);
  return actionsOf(store, name).filter(({ verb, pod }) => verb === "created" && removed.includes(pod)).map(({ pod, at }) => ({ name: pod, created: at }));
}

/** Return the actions of the latest rollout, or none if the Deployment was never updated. Clearing away an abandoned rollout doesn't count. */
export function rolloutActions(store, row) {
  const all = (...keys) => eventsOf(store).filter(({ reason }) => keys.includes(reason.key) && reason.params.deployment === row.name).map(({ at }) => at);
  const [starts, ends] = [all("rollout-begins", "rollout-returns"), all("rollout-finished")];
  const [start, previous] = starts.toReversed();
  if (start === undefined || row.groups[0]?.revision === 1) return [];
  const actions = actionsOf(store, row.name);
  const isAbandoned = previous > store.settings.opened && !ends.some((at) => at > previous && at <= start);
  const leftovers = actions.filter(({ verb, at }) => isAbandoned && verb === "created" && at >= previous && at < start).map(({ pod }) => pod);
  const until = ends.find((at) => at > start) ?? Infinity;
  return actions.filter(({ at, pod }) => at >= start && at <= until && !leftovers.includes(pod))
    .map((action) => ({ ...action, isNew: action.replicaset === row.groups[0]?.name }));
}
