// The laws. `check` yields [what, holds] for each claim on a screen, and `plant` returns a screen's parts with a fault in them.

import { isOverloaded } from "../../static/js/cluster/failures.ts";
import { t } from "../../static/js/words.js";
import { CLAIMS, RATE_MIN, controllersOf, costs, isDown, judgeSentence, podsOf, responds, total } from "./claims.mjs";

const FORECAST_SLACK_MS = 3_000;
const NAMES_A_NODE = ["only-pod", "only-proxy", "off", "booting", "cut", "stopped", "not-ready", "evicted", "workers-failed", "zone-off"];
const NAMES_AN_APP = ["no-pods", "unready", "unlisted", "stopping", "not-listening", "overloaded", "app-pending", "unknown-host", "pull-fails", "keeps-failing", "out-of-memory"];
const NAMES_A_GATEWAY = ["proxy-down", "stale-proxies", "no-listener"];
const NAMES_A_CAUSE = [...NAMES_A_NODE, ...NAMES_AN_APP, "ingress-silent", "no-ingress", "dns", "no-service", "problem", "cable", ...NAMES_A_GATEWAY];

const isFailing = ({ routes }) => total(routes, "failed") >= RATE_MIN;
const claimsOf = ({ caption }, ...keys) => caption.claims.filter(({ key }) => keys.includes(key));
export const blocksOf = ({ rows }) => rows.flatMap(({ blocks, isOver }) => blocks.map((block) => ({ ...block, isOver })));
/** As in kubectl, the number that's wanted comes last. */
const numbersIn = (text) => text.replaceAll(",", "").replace(/^Want (\d+)(.*)/, "$2 $1").match(/\d+/g).join("/");

/** Plant a fault in every row of a table. */
export const corrupt = (name, change) => ({ tables, redraw }) => ({
  scene: redraw({ [name]: Object.fromEntries(Object.entries(tables[name] ?? {}).map(([key, row]) => [key, { ...row, ...change(row, tables) }])) }),
});

export const LAWS = {
  "the caption is red exactly while requests fail": {
    *check({ scene, truth }) {
      yield ["color", isFailing(truth) === (scene.caption.level === "bad")];
    },
    plant: corrupt("route", () => ({ failed: {} })),
  },

  "each sentence is true": {
    *check(screen) {
      for (const { key, params } of screen.scene.caption.claims) yield* judgeSentence(key, CLAIMS[key], params, screen);
    },
    plant: corrupt("lost", () => ({ phase: "unnoticed" })),
  },

  "a pod looks alive exactly while it runs": {
    *check({ scene, truth }) {
      for (const { key, status, marks, isOver } of blocksOf(scene))
        yield [`${key} is drawn ${status}`, Boolean(truth.running[key]) === ((status === "ok" || marks.includes("alive")) && !isOver)];
      for (const { key: node, blocks } of scene.rows.filter(({ key }) => truth.machines[key].stopped.includes("kubelet"))) {
        const running = Object.keys(truth.running).filter((key) => truth.running[key] === node && key.startsWith("default/"));
        yield [`${node} shows what it runs`, running.every((key) => blocks.some((block) => block.key === key))];
        yield [`${node} starts nothing`, blocks.every(({ badge }) => badge !== t("starting"))];
      }
    },
    plant: corrupt("pod", ({ deleting }) => deleting && { runs: false }),
  },

  "a failure's cause is named": {
    *check({ scene, truth }) {
      const namesDependency = claimsOf(scene, "error").some(({ params }) => truth.dependencies.includes(params.name));
      const isOverload = truth.routes.every(({ errors }) => errors.every((error) => error === "overloaded"));
      if (isFailing(truth) && isOverload) yield ["overload", claimsOf(scene, "overloaded", "survivors-overloaded").length > 0];
      if (isFailing(truth)) yield ["caption", namesDependency || claimsOf(scene, ...NAMES_A_CAUSE).length > 0];
    },
    plant: ({ redraw }) => ({ scene: redraw({ harm: {} }) }),
  },

  "whatever is blamed is on the way of the failing requests": {
    *check({ scene, truth }) {
      if (!isFailing(truth)) return;
      const named = claimsOf(scene, "requests-fail")[0]?.params.names ?? [];
      const routes = truth.routes.filter(({ failed, service }) => failed && (!named.length || named.includes(service)));
      const callsFail = truth.cannotCall.length > 0 || routes.some(({ errors }) => errors.some((error) => error.startsWith("app-")));
      const services = [...routes.map(({ service }) => service), ...(callsFail ? [...truth.dependencies, "kube-dns"] : [])];
      const isIngress = claimsOf(scene, "to-lost-ingress", "ingress-silent", "no-ingress").length > 0;
      const pods = isIngress ? controllersOf(truth) : services.flatMap((service) => podsOf(truth, service));
      const [{ key, params }] = scene.caption.claims;
      if (NAMES_AN_APP.includes(key)) yield [key, services.includes(params.name)];
      if (key === "problem" && params.service) yield [key, services.includes(params.service.split("/")[1])];
      const hasVictim = (node) => pods.some((pod) => pod.node === node && (!pod.ready || !responds(truth, pod)));
      if (NAMES_A_NODE.includes(key)) yield [key, (params.names ?? [params.name])[key === "zone-off" || params.names?.length > 2 ? "some" : "every"](hasVictim)];
    },
    plant: corrupt("harm", (_, { lost }) => lost && { cause: "node", only: false, nodes: Object.keys(lost) }),
  },

  "an ingress controller appears while it fails requests": {
    *check({ scene, truth }) {
      for (const pod of controllersOf(truth)) {
        if (!isFailing(truth) || !truth.rotation.includes(pod.key) || !isDown(truth, pod.node)) continue;
        yield ["pod", scene.isFleet || blocksOf(scene).some(({ key }) => key === pod.key)];
        yield ["Ingress", scene.traffic.ingress.level === "bad"];
      }
    },
    plant: corrupt("harm", () => ({ pods: [] })),
  },

  "an overloaded app stands out on the tiles and in the inspector": {
    *check({ tables, truth }) {
      const store = { table: (name) => tables[name] ?? {} };
      for (const { service, errors, served } of truth.routes) {
        if (errors.includes("overloaded") && served.length) yield [service, isOverloaded(store, `default/Deployment/${service}`)];
      }
    },
    plant: ({ tables }) => ({ tables: { ...tables, obstacle: {} } }),
  },

  "countdowns come true": {
    *check({ scene, future }) {
      for (const { key, countdown: { term, due } = {} } of scene.rows) {
        const isKept = future.some(([kind, node, at]) => kind === term && node === key && Math.abs(at - due) <= FORECAST_SLACK_MS);
        if (due) yield [`${term} on ${key}`, isKept];
      }
    },
    plant: corrupt("lost", ({ due }) => ({ due: due && due + 10_000 })),
  },

  "counts agree with kubectl": {
    *check({ scene, redraw, truth: { deployments } }) {
      for (const { row, lines } of [...scene.workloads, ...redraw({}, { controls: null }).workloads].filter((each) => deployments[each.row.name])) {
        const [ready, updated] = deployments[row.name];
        const expected = { replicas: ready, rollout: `${updated}/${ready.split("/")[1]}`, "phase-ghost": ready.split("/")[0] };
        for (const { term, text } of lines.flat()) if (expected[term]) yield [`${row.name}: ${text}`, numbersIn(text) === expected[term]];
      }
    },
    plant: corrupt("workload", () => ({ updated: 0 })),
  },

  "the control plane survives the loss of its spare voters, and no more": {
    *check({ scene, truth }) {
      for (const { params } of claimsOf(scene, "spare")) yield ["caption", CLAIMS.spare(truth, params)];
      const isWeakened = truth.voters < Object.keys(truth.ballots).length;
      if (isWeakened) yield ["all is well", !claimsOf(scene, "recovered", "workers-run", "healthy").length];
    },
    plant: corrupt("quorum", ({ up, quorum }) => ({ spare: up - quorum })),
  },

  "votes were cast in the current term": {
    *check({ beat, truth: { ballots } }) {
      if (Object.keys(beat?.votes ?? {}).length) yield ["term", Object.keys(beat.votes).every((name) => ballots[name][0] <= beat.term)];
      if (beat?.winner) yield ["votes", beat.votes[beat.winner].every((name) => ballots[name][1] === beat.winner)];
    },
    plant: ({ beat }) => ({ beat: beat && { ...beat, term: beat.term - 1 } }),
  },

  "an outage costs every request that failed since a moment when none did": {
    *check({ scene, truth }) {
      for (const { params } of claimsOf(scene, "recovered")) yield [`${params.n} requests`, costs(truth, params)];
    },
    plant: corrupt("outage", ({ failed }) => ({ failed: Math.round(0.9 * failed) })),
  },

  "a picture without explanations shows only symptoms": {
    *check({ redraw, truth }) {
      if (!isFailing(truth)) return;
      const scene = redraw({}, { explains: false });
      yield ["caption or countdown", !scene.caption && !scene.rows.some(({ countdown }) => countdown)];
      const protections = [...blocksOf(scene).flatMap(({ stall }) => stall?.protections ?? []), ...scene.workloads.flatMap((each) => each.protections)];
      yield ["speech or an acting protection", !scene.speech && !protections.some(({ isActing }) => isActing)];
      const withoutCauses = redraw({ door: {}, harm: {}, obstacle: {}, outage: {}, pile: {}, problem: {} }, { explains: false });
      const wordsOf = (each) => JSON.stringify({ ...each, traffic: each.traffic.services.map(({ details }) => details) });
      yield ["words, labels or shapes", wordsOf(scene) === wordsOf(withoutCauses)];
    },
    plant: ({ redraw }) => ({ redraw: (changes) => redraw(changes, { isQuestionOpen: true }) }),
  },
};
