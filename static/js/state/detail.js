// What is known of the thing that is looked at beyond the frames, such as its events: it is asked for now and then.

/** So often at most. */
export const DETAIL_MS = 2_500;
/** What is asked about things that are no objects of the API. */
const WITHOUT_DETAIL = ["Cable", "Cluster", "Container", "Group", "Machine", "Queue", "Users"];
const QUESTIONS = {
  Entry: (key) => ({ ask: "entry", index: Number(key) }),
  NewApp: () => ({ ask: "new-app" }),
  Request: (key) => ({ ask: "request", ...JSON.parse(key) }),
  User: (user) => ({ ask: "permissions", user }),
  UserGroup: (group) => ({ ask: "permissions", group }),
};

/** Return whether a selection's kind is a Kubernetes kind, unlike a cable or an etcd log entry. */
export const isApiObject = (kind) => !WITHOUT_DETAIL.includes(kind) && !Object.hasOwn(QUESTIONS, kind);

/**
 * Ask about what is chosen.
 * @param {import("../net/lab.js").Lab} lab
 */
export async function learnDetail(lab) {
  const { store } = lab;
  const chosen = store.selection;
  if (!chosen || WITHOUT_DETAIL.includes(chosen.kind)) return;
  if (store.connection !== "open" || store.isPast) return;
  const question = QUESTIONS[chosen.kind]?.(chosen.key) ?? { ask: "object", redact: true, ...chosen };
  try {
    const detail = await lab.ask(question);
    if (store.selection !== chosen) return;
    [store.detail, store.detailRefused] = [detail, null];
  } catch (problem) {
    if (store.selection !== chosen) return;
    [store.detail, store.detailRefused] = [null, problem.reason];
  }
  store.changed();
}

/**
 * Ask what the scheduler says of the pod whose verdicts are shown.
 * @param {import("../net/lab.js").Lab} lab
 */
export async function learnVerdicts(lab) {
  const { store } = lab;
  const pod = store.judged;
  store.judged = null;
  const { key, at } = store.verdicts ?? {};
  if (!pod || store.connection !== "open" || (key === pod && performance.now() - at < DETAIL_MS)) return;
  const before = key === pod ? store.verdicts : {};
  store.verdicts = { ...before, key: pod, at: performance.now() };
  const answer = await lab.ask({ ask: "placement", pod }).then((told) => ({ told }), ({ reason }) => ({ refused: reason }));
  if (store.verdicts.key !== pod) return;
  store.verdicts = { key: pod, at: performance.now(), ...answer };
  store.changed();
}
