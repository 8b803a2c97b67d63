// The laws for the steps of Why?. A step has the truth at its own moment, and `before` has the truth before its story's action.

import { phaseLengths } from "../../static/js/workspace/loop/phase-lengths.ts";
import { RATE_MIN, controllersOf, isDown, podsOf, total } from "./claims.mjs";

const podsOfApp = ({ pods }, app) => pods.filter(({ key }) => new RegExp(`/${app}(-\\w+){0,2}$`).test(key));
const readyPods = (truth, app) => podsOfApp(truth, app).filter(({ ready, deleted }) => ready && !deleted);
const isFailing = (routes) => total(routes, "failed") >= RATE_MIN;
const isNotReady = ({ notReady }, { node }) => notReady.includes(node);
const hadOnePod = (_, { app }, { before }) => readyPods(before, app).length === 1;
const hasNewPod = (truth, { app, node }, { before }) =>
  podsOfApp(truth, app).some(({ key, node: host }) => host === node && !before.pods.some((old) => old.key === key && old.node === node));
const votersOf = ({ ballots }, node) => Object.keys(ballots).filter((name) => ballots[name].join() === `${ballots[node][0]},${node}`);

/** When each sentence is true. The keys are in simulation/why/sentences.py. */
const SENTENCES = {
  "machine-off": ({ machines }, { node }) => machines[node].power === "off",
  "network-cut": (truth, { node }) => isDown(truth, node),
  "process-killed": ({ machines }, { node, process }) => machines[node].stopped.includes(process),
  "only-pod": (_, { app, node }, { before }) => readyPods(before, app).map((pod) => pod.node).join() === node,
  "no-second-pod": hadOnePod,
  "too-few-left": (_, { app, total: count }, { before }) => readyPods(before, app).length === count,
  ingress: (truth) => isFailing(truth.routes) && controllersOf(truth).some(({ node }) => isDown(truth, node)),
  "listed-ready": (truth, params) => !isNotReady(truth, params),
  "not-ready": isNotReady,
  waited: isNotReady,
  "no-controller": ({ controller, writes }) => !controller || !writes,
  evicted: ({ pods }, { node }) => pods.some((pod) => pod.node === node && pod.deleted),
  replaced: hasNewPod,
  "pod-scheduled": hasNewPod,
  "no-owner": (truth, { app }) => podsOfApp(truth, app).every(({ deleted }) => deleted),
  "no-worker": (truth, { app }) => podsOfApp(truth, app).some(({ node }) => !node),
  "image-pull-failed": (truth, { app, image }) => podsOfApp(truth, app).some((pod) => pod.image === image && !pod.ready),
  "no-endpoints": (truth, { service }) => podsOf(truth, service).every(({ ready, deleted }) => !ready || deleted),
  listed: (truth, { service }) => podsOf(truth, service).some(({ ready }) => ready),
  "service-failed": ({ routes }, { service }) => isFailing(routes.filter((route) => route.service === service)),
  "requests-failed": ({ routes }) => isFailing(routes),
  "still-failing": ({ routes }) => isFailing(routes),
  overloaded: ({ routes }) => routes.some(({ errors }) => errors.some((error) => /overloaded|^app-/.test(error))),
  unharmed: ({ failed }, _, { before }) => failed - before.failed < 2,
  cost: ({ failed, routes }, { count }, { before, sentences }) =>
    !isFailing(routes) && (sentences.some(({ key }) => key === "why-overlap") || Math.abs(failed - before.failed - count) <= 2),
  voters: ({ voters }, { up }) => voters === up,
  "can-save": ({ writes }) => writes,
  "cannot-save": ({ writes }) => !writes,
  "nothing-heals": ({ writes }) => !writes,
  "asked-for-votes": (truth, { node }) => votersOf(truth, node).join() === node,
  voted: (truth, { node, voters }) => voters.split(", ").every((name) => votersOf(truth, node).includes(name)),
  won: (truth, { node, up }) => votersOf(truth, node).length === up,
};

export const STORY_LAWS = {
  "each step of Why? is true at its moment": {
    *check(step) {
      for (const { key, params } of step.sentences) {
        const holds = SENTENCES[key.replace(/^why-(brief-)?/, "")];
        if (holds) yield [key, holds(step.truth, params, step)];
      }
      yield ["color", (step.level === "bad") === isFailing(step.truth.routes)];
    },
    plant: ({ before }) => ({ truth: before }),
  },

  "causes come before their effects, in phases that add up": {
    *check({ story, at, since, causes, text }) {
      const isInOrder = (times) => times.every((time, i) => !i || times[i - 1] <= time);
      const seconds = phaseLengths(story).reduce((sum, length) => sum + length, 0) / 1000;
      yield ["steps", story.length <= 6 && since <= at && isInOrder(story.map((step) => step.at))];
      yield ["phases", isInOrder(story.flatMap((step) => [step.since, step.until]))];
      yield ["lengths", seconds === Math.floor((story.at(-1).until - story[0].since) / 1000)];
      yield ["evidence", isInOrder([...causes.toReversed(), at])];
      yield ["hashes", !/-[b-z2-9]{8,10}-\w{5}\b/.test(text)];
    },
    plant: ({ story }) => ({ story: story.toReversed() }),
  },
};
