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

/** Return the actions of the latest rollout, or none if the Deployment was never updated. */
export function rolloutActions(store, row) {
  const latest = (...keys) => eventsOf(store).findLast(({ reason }) => keys.includes(reason.key) && reason.params.deployment === row.name);
  const [start, end] = [latest("rollout-begins", "rollout-returns"), latest("rollout-finished")];
  if (!start || row.groups[0]?.revision === 1) return [];
  const until = end?.at > start.at ? end.at : Infinity;
  return actionsOf(store, row.name).filter(({ at }) => at >= start.at && at <= until)
    .map((action) => ({ ...action, isNew: action.replicaset === row.groups[0]?.name }));
}
