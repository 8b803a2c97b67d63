// The lines of the story, as they are listed: like lines of one instant are one line that opens.

export const TOGETHER_MS = 2_000;
const FEWEST = 2;
/** What a controller tries again and again is one line however long it goes on failing. */
const TRIED_AGAIN = ["quota-refused"];

/** What is said once for many, and what its lines have in common beside the key of their reason. */
const ALIKE = {
  "client-bound": ["client"],
  "endpoints-listed": [],
  "endpoints-lost": [],
  "image-pull-failed": ["image"],
  "kubelet-removes": ["node"],
  "node-not-ready": ["limit"],
  "node-ready-again": [],
  "node-tainted-no-execute": [],
  "pod-evicted": ["node"],
  "pod-not-ready-with-node": ["node"],
  "pod-scheduled": [],
  "pod-unschedulable": [],
  "quota-refused": [],
  "replicaset-creates": [],
  "replicaset-deletes": [],
};

/** A few nodes are named one by one; of so many at least, and of their pods, one line tells. */
const NODES_MANY = 4;
const OF_NODES = ["node-not-ready", "node-ready-again", "node-tainted-no-execute"];

/** Return what lines have in common that are told as one, undefined if they are told apart. */
function sharedBy(rows) {
  const count = (key) => rows.filter(([, row]) => row.reason.key === key).length;
  const many = new Set(OF_NODES.filter((key) => count(key) >= NODES_MANY));
  return (key) => {
    if (OF_NODES.includes(key) && !many.has(key)) return undefined;
    return key === "pod-not-ready-with-node" && many.has("node-not-ready") ? [] : ALIKE[key];
  };
}

/** What is dragged changes many times: the newest line of those that follow one another so soon says it all. */
const REPLACED = { "load-set": "route" };

/** Whom a group names if all its lines are about that one. */
const WHO = {
  "endpoints-listed": "service",
  "endpoints-lost": "service",
  "replicaset-creates": "replicaset",
  "replicaset-deletes": "replicaset",
};

/**
 * Return lines and groups of lines, newest first; a group stands where its newest line would.
 * @param {[string, any][]} rows id and row, newest first
 * @returns {({id: string, row: any} | {id: string, key: string, params: object, rows: [string, any][]})[]}
 */
export function grouped(rows) {
  const open = new Map();
  const listed = [];
  const replacedAt = new Map();
  const sharedOf = sharedBy(rows);
  for (const [id, row] of rows) {
    const name = REPLACED[row.reason.key];
    if (name) {
      const place = `${row.reason.key} ${row.reason.params[name]}`;
      const isReplaced = replacedAt.get(place) - row.at <= TOGETHER_MS;
      replacedAt.set(place, row.at);
      if (isReplaced) continue;
    }
    const shared = sharedOf(row.reason.key);
    if (!shared) {
      listed.push([[id, row]]);
      continue;
    }
    const place = [row.reason.key, ...shared.map((name) => row.reason.params[name])].join(" ");
    const group = open.get(place);
    const together = TRIED_AGAIN.includes(row.reason.key) || (group && group[0][1].at - row.at <= TOGETHER_MS);
    if (group && together) group.push([id, row]);
    else {
      open.set(place, [[id, row]]);
      listed.push(open.get(place));
    }
  }
  return listed.flatMap((group) => (group.length < FEWEST ? group.map(([id, row]) => ({ id, row })) : [asGroup(group)]));
}

function asGroup(rows) {
  const [, { reason }] = rows[0];
  const isShared = (name) => rows.every(([, row]) => row.reason.params[name] === reason.params[name]);
  const params = Object.fromEntries(ALIKE[reason.key].filter(isShared).map((name) => [name, reason.params[name]]));
  const who = WHO[reason.key];
  if (who && isShared(who)) params[who] = reason.params[who];
  // Named by its oldest line: it keeps its name, and stays open, while newer ones join it.
  return { id: rows.at(-1)[0], key: reason.key, params: { ...params, n: rows.length }, rows };
}
