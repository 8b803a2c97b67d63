// The laws of the streams, piles, shutters, protections and spoken lines. They have the same form as those in laws.mjs.

import { WHOLE_LAB } from "../../static/js/views/stage/view.ts";
import { RATE_MIN, isDown, judgeSentence, total } from "./claims.mjs";
import { blocksOf, corrupt } from "./laws.mjs";
import { NETWORK_LAWS } from "./network-laws.mjs";
import { LINES, isHeldBack, isListening, isRefused, podsOfApp } from "./speech.mjs";

const PILE_MS = 30_000;
/** A sentence repeats another if it has this share of the other's words, and the other has as many of its own. */
const REPEATED_SHARE = 0.6;

const nameOf = (key) => key.split("/").at(-1);
const isNear = (shown, real, slack = 1) => Math.abs(shown - real) <= slack + real / 100;
const podAt = ({ pods }, key) => pods.find((pod) => pod.key === key);
const isGateway = (key) => key.startsWith("envoy-gateway-system/");
const flowsOf = ({ traffic }, outcome) => traffic?.flows.filter((flow) => flow.outcome === outcome) ?? [];
const stopsOf = ({ routes }, outcome) => routes.flatMap(({ stops, handled }) => stops.map((stop) => ({ ...stop, handled }))).filter(({ cause }) => (cause === "retried") === (outcome === "retried"));
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
const shareOf = ({ cause, pods, handled }, key) => (cause.startsWith("app-") ? handled[key] / sum(pods.map((each) => handled[each])) : 1 / pods.length);
const rateAt = (stops, key) => sum(stops.map((stop) => (stop.at === "pod" && stop.pods.includes(key) ? stop.rate * shareOf(stop, key) : 0)));
const missesDoor = (truth, pod, service) => isListening(truth, pod) && (truth.lists[service]?.ports ?? []).some((port) => !isListening(truth, pod, port));

/** Return the user's pods that have a drawing, each with its truth. */
const stallsOf = ({ scene, truth }) =>
  [...blocksOf(scene), ...(scene.queue?.blocks ?? [])].flatMap(({ key, stall }) =>
    stall && !scene.isFleet && truth.protections[key] && podAt(truth, key) ? { key, stall, pod: podAt(truth, key) } : [],
  );

/** Whether something at each kind of place can really stop a request. */
const STOPS_REQUESTS = {
  machine: (truth, { row }) => isDown(truth, row),
  wall: (truth, { pod, source }) => missesDoor(truth, podAt(truth, pod), nameOf(source)),
  pod(truth, { pod: key, row, source }) {
    const [pod, routes] = [podAt(truth, key), truth.routes.filter(({ service }) => service === nameOf(source))];
    const isAppAtFault = routes.some(({ errors }) => errors.some((error) => /^app-|overloaded/.test(error)));
    return !isDown(truth, row) && (!pod || !isListening(truth, pod) || isAppAtFault || truth.cables.length > 0);
  },
  service: (truth, { source }) => truth.routes.some(({ service, errors }) => service === nameOf(source) && errors.includes("no-endpoints")),
  ingress: (truth) => stopsOf(truth).some(({ at, service }) => at === "ingress" || isGateway(service)),
  // The picture can't know where a pod ran that left the API before any of its requests failed.
  unknown: (truth) => ["failed", "retried"].some((each) => stopsOf(truth, each).some(({ pods }) => pods.some((key) => !podAt(truth, key)))),
};

const IS_ACTING = {
  probe: isHeldBack,
  "pre-stop": (truth, pod) => truth.stopping.includes(pod.uid) && isListening(truth, pod),
  spread: ({ protections }, { key }) => protections[key].isKeptApart,
  budget: isRefused,
  "high-priority": ({ protections }, { key }) => protections[key].isInPreemption,
  "low-priority": ({ protections }, { key }) => protections[key].isInPreemption,
};
const SHARED = ["spread", "budget"];

const protectionsOf = (truth, pod) => truth.protections[pod.key].has.map((kind) => ({ kind, isActing: IS_ACTING[kind](truth, pod) }));
const describe = (protections) => protections.map(({ kind, isActing }) => (isActing ? `acting ${kind}` : kind)).sort().join(", ");

function belongsTo(drawn, { at, service, pod, node }, isFleet) {
  if (at === "ingress" || isGateway(service)) return drawn.at === "ingress";
  if (at === "service") return drawn.at === "service" && drawn.source === service;
  return drawn.at === "machine" ? isFleet || drawn.row === node : drawn.pod === pod && drawn.row === node;
}

const countOf = ({ count, rate, since }, now) => (!rate && now >= since + PILE_MS ? 0 : count + (rate * Math.max(0, now - since)) / 1000);

const sentencesOf = (text) => text.split(/(?<=[.?]) /).map((each) => new Set(each.toLowerCase().match(/[\w’-]+/g)));
const areAlike = (a, b) => [...a].filter((word) => b.has(word)).length >= REPEATED_SHARE * Math.max(a.size, b.size);

export const SHOP_LAWS = {
  ...NETWORK_LAWS,
  "served requests walk to the pods that serve them": {
    *check({ scene, truth }) {
      const flows = flowsOf(scene, "served");
      if (scene.traffic) yield ["rate", isNear(total(flows, "rate"), total(truth.routes, "rps") - total(truth.routes, "failed"))];
      for (const { pod: key, row, rate, at } of scene.isFleet ? [] : flows) {
        const handled = sum(truth.routes.map((route) => route.handled[key] ?? 0));
        const errors = rateAt(stopsOf(truth).filter(({ cause }) => cause.startsWith("app-")), key);
        yield [`${key} on ${row}`, at === "pod" && truth.running[key] === row && isListening(truth, podAt(truth, key) ?? {})];
        yield [`the rate of ${key}`, isNear(rate, handled - errors)];
      }
    },
    plant: corrupt("route", ({ pods }) => ({ pods: pods.map(([, rate]) => [pods[0][0], rate]) })),
  },

  "failed and retried requests stop at what fails them": {
    *check({ scene, truth }) {
      if (total(truth.routes, "failed") >= RATE_MIN) yield ["rate", isNear(total(flowsOf(scene, "failed"), "rate"), total(truth.routes, "failed"), 2)];
      for (const outcome of scene.isFleet ? [] : ["failed", "retried"]) {
        const [flows, stops] = [flowsOf(scene, outcome), stopsOf(truth, outcome)];
        for (const flow of flows) {
          const { at, pod, row, source } = flow;
          const what = `${outcome} at ${at} ${pod ?? source}`;
          yield [what, STOPS_REQUESTS[at](truth, flow)];
          if (pod) yield [`${what}, on ${row}`, truth.homes[pod] === row && isNear(total(flows.filter((each) => each.pod === pod), "rate"), rateAt(stops, pod))];
          if (outcome === "retried") yield [`${what} goes on`, flowsOf(scene, "served").some((each) => each.source === source && each.pod !== pod) || truth.dependencies.length > 0];
        }
      }
    },
    plant: corrupt("obstacle", (_, { route }) => ({ at: "pod", pods: Object.values(route)[0].pods.map(([key]) => key) })),
  },

  "a pile counts the requests that failed at its place": {
    *check({ scene, truth, readAt: now }) {
      const drawn = scene.traffic?.piles ?? [];
      const real = truth.piles.filter((pile) => countOf(pile, now) > 0 || pile.rate);
      for (const pile of drawn) {
        const own = real.filter((each) => belongsTo(pile, each, scene.isFleet));
        const count = sum(own.map((each) => countOf(each, now)));
        // In a large lab, most pods share a pile, which keeps their failures until the last of them stops failing.
        const expired = scene.isFleet ? total(truth.piles.filter((each) => !real.includes(each) && belongsTo(pile, each, true)), "count") : 0;
        yield [pile.key, isNear(pile.count(now), count + expired / 2, 0.1 + expired / 2) && pile.isGrowing === own.some(({ rate }) => rate > 0)];
      }
      for (const each of real) yield [`one at ${each.at} ${each.pod || each.service}`, drawn.some((pile) => belongsTo(pile, each, scene.isFleet))];
    },
    plant: corrupt("pile", ({ failed, rate }) => ({ failed: 0.9 * failed, rate: 0.9 * rate })),
  },

  "a shutter is down while its pod isn't listening, and closes while it stops": {
    *check(screen) {
      const { truth } = screen;
      for (const { key, stall, pod } of stallsOf(screen)) {
        const expected = !truth.running[key] ? undefined : !isListening(truth, pod) ? "down" : truth.stopping.includes(pod.uid) ? "closing" : undefined;
        // Only a pod that a Service has among its endpoints, ready or not, has a door.
        if (stall.shutter || pod.services.some((name) => truth.lists[name].pods.includes(key))) yield [`${key} is ${stall.shutter ?? "open"}`, stall.shutter === expected];
      }
    },
    plant: corrupt("door", () => ({ is_open: true })),
  },

  "a wrong door is a port that the pod doesn't listen on": {
    *check(screen) {
      const { truth } = screen;
      for (const { key, stall, pod } of stallsOf(screen)) {
        const missing = pod.services.filter((name) => missesDoor(truth, pod, name));
        yield [key, stall.isMissed ? missing.length > 0 : !missing.some((name) => truth.lists[name].pods.includes(key))];
      }
    },
    plant: corrupt("door", () => ({ missed_by: [] })),
  },

  "an outline is a pod that has left, and still gets requests": {
    *check({ scene, truth }) {
      for (const { key: node, blocks } of scene.rows)
        for (const { key } of blocks.filter(({ marks }) => marks.includes("departed")))
          yield [key, !podAt(truth, key) && !truth.running[key] && truth.homes[key] === node && rateAt(stopsOf(truth), key) > 0];
    },
    plant: corrupt("pile", ({ node }) => ({ node: node === "worker-1" ? "worker-2" : "worker-1" })),
  },

  "a pod strains exactly while it turns requests away": {
    *check(screen) {
      const overloads = stopsOf(screen.truth).filter(({ cause }) => cause === "overloaded");
      for (const { key, stall } of stallsOf(screen)) yield [key, (stall.load === "overloaded") === rateAt(overloads, key) > 0];
    },
    plant: corrupt("obstacle", () => ({ cause: "refused" })),
  },

  "a pod shows the protections that it has, and which are acting": {
    *check(screen) {
      for (const { key, stall, pod } of stallsOf(screen)) {
        const expected = protectionsOf(screen.truth, pod).filter(({ kind, isActing }) => isActing || !SHARED.includes(kind));
        yield [`${key} shows ${describe(stall.protections)}, and has ${describe(expected)}`, describe(stall.protections) === describe(expected)];
      }
    },
    plant: corrupt("protection", (row) => "pre-stop" in row && { "pre-stop": false }),
  },

  "a workload shows the protections that its pods share, and which are acting": {
    *check({ scene, truth }) {
      for (const { row, protections } of scene.isFleet ? [] : scene.workloads.filter((each) => each.row.ns === "default")) {
        const all = podsOfApp(truth, row.name).flatMap((pod) => protectionsOf(truth, pod));
        const expected = SHARED.filter((kind) => all.some((each) => each.kind === kind)).map((kind) => ({ kind, isActing: all.some((each) => each.kind === kind && each.isActing) }));
        const autoscaler = truth.autoscalers[row.name];
        if (autoscaler) expected.push({ kind: "autoscaler", isActing: truth.writes && Boolean(autoscaler.desired) && autoscaler.desired !== autoscaler.current });
        yield [`${row.name} shows ${describe(protections)}, and has ${describe(expected)}`, describe(protections) === describe(expected)];
      }
    },
    plant: corrupt("protection", (row) => "budget" in row && { budget: false }),
  },

  "each spoken line is true, and comes from a component that's working": {
    *check(screen) {
      const { speech } = screen.scene;
      if (!speech) return;
      const [speaker, check] = LINES[speech.key] ?? [];
      const inDetails = screen.redraw({}, { setup: { layers: [...WHOLE_LAB.layers, "details"] } }).speech;
      yield [`the speaker of ${speech.key}`, speech.speaker === "Kubernetes" && inDetails?.speaker === speaker && screen.truth.writes];
      yield* judgeSentence(speech.key, check, speech.params, screen);
    },
    plant: corrupt("service", () => ({ target_ports: [1] })),
  },

  "a spoken line never repeats the caption": {
    *check({ scene: { speech, caption } }) {
      if (!speech) return;
      const written = sentencesOf(`${caption.happened} ${caption.next}`.trim());
      yield [speech.key, !sentencesOf(speech.text).some((spoken) => written.some((each) => areAlike(spoken, each)))];
    },
    plant: ({ scene }) => ({ scene: { ...scene, speech: scene.speech && { ...scene.speech, text: scene.caption.happened } } }),
  },
};
