// What is worth trying with many workers: a zone that fails, pods by the thousand, a pool that is drained.

import { rates } from "../state/history.js";
import { zonesOf } from "../tiles/reading.js";
import { between, number, span, t } from "../words.js";

const POOL = "spot";
const GROWN = "default/Deployment/web";
/** Lab time after which the first shock is over, and after which what has not come by then does not count. */
const SHOCK_MS = 60_000;
const LATE_MS = 600_000;
/** Fewer failures a second than this are none. */
const FAILS = 0.5;

/** Return the experiments; `trial` draws a button: that of the experiment with a key, or one that takes it back. */
export function manyTries(store, trial) {
  return [zone(store, trial), grow(store, trial), drain(store, trial)].filter(Boolean);
}

/** The zone that is dark already, else the last one: it holds no leader at first. */
function zone(store, trial) {
  const machines = store.table("machine");
  const zones = zonesOf(store);
  if (zones.length < 2) return null;
  const dark = zones.find(({ workers }) => workers.every((name) => machines[name].power === "off"));
  const { name } = dark ?? zones.at(-1);
  const place = `power zone ${name}`;
  const does = (key, verb, more) => trial(key, { place, ...more, command: `${verb} zone/${name}`, body: { do: verb, node: `zone/${name}` } });
  return {
    key: "zone", title: t("Lose a zone"),
    text: t("Every machine in zone {name} loses power at the same time.", { name }),
    asks: t("What will customers notice?"),
    options: [["a", t("Nothing")], ["b", t("Problems for about a minute")], ["c", t("Problems until the zone is back")]],
    look(at) {
      const now = store.liveNow();
      const isFailing = rates(store.live).errors >= FAILS;
      if (now - at < SHOCK_MS || (isFailing && now - at < LATE_MS)) return null;
      const hurt = store.history.samples.filter((each) => each.at >= at && (each.errors >= FAILS || each.slow >= FAILS));
      return { answer: isFailing ? "c" : hurt.length ? "b" : "a", after: hurt.length ? between(at, hurt.at(-1).at) : 0 };
    },
    says: ({ answer, after }) => ({
      a: t("No requests failed or slowed down."),
      b: t("Some requests were slow or failed for {span}. Then the Services stopped sending requests to that zone’s pods.", { span: span(after) }),
      c: t("Some requests are still failing, because all of the pods that served them were in that zone."),
    })[answer],
    act: does("zone", "power-off", { danger: true, disabled: Boolean(dark), label: t("Power off zone {name}", { name }) }),
    back: dark && does("", "power-on", { label: t("Power zone {name} back on", { name }) }),
    places: [place], undo: place,
  };
}

/** Twice as many, and back. */
function grow(store, trial) {
  const w = store.table("workload")[GROWN];
  if (!w) return null;
  store.usualSize ??= w.wanted;
  const isGrown = w.wanted > store.usualSize;
  const key = `${w.ns}/${w.name}`;
  const place = `scale ${key}`;
  const scale = (trialled, replicas, more) => trial(trialled, { place, ...more, command: `kubectl scale deployment/${w.name} --replicas=${replicas}`,
    body: { do: "scale", kind: "Deployment", key, replicas } });
  const more = 2 * store.usualSize;
  return {
    key: "grow", title: t("Add thousands of pods"),
    text: t("Change one number in one Deployment to ask for {n} new pods.", { n: number(more - store.usualSize) }),
    asks: t("How long will it take for all of them to be ready?"),
    options: [["a", t("Less than a minute")], ["b", t("A few minutes")], ["c", t("Some will never be ready")]],
    look(at) {
      const { ready, wanted } = store.live.workload[GROWN];
      const after = between(at, store.liveNow());
      if (ready >= wanted) return { answer: after < SHOCK_MS ? "a" : "b", after, ready, n: wanted };
      return after < LATE_MS ? null : { answer: "c", after, ready, n: wanted };
    },
    says: ({ after, ready, n }) => t("After {span}, {ready} of {n} pods are ready. API rate limits cap how many pods can be created per second.", { ready: number(ready), n: number(n), span: span(after) }),
    act: scale("grow", more, { disabled: isGrown, label: t("Scale {name} to {n}", { name: w.name, n: number(more) }) }),
    back: isGrown && scale("", store.usualSize, { label: t("Scale {name} back to {n}", { name: w.name, n: number(store.usualSize) }) }),
    places: [place], undo: place,
  };
}

/** Only a scenario that labels its nodes has pools. */
function drain(store, trial) {
  if (store.settings.scenario !== "large") return null;
  const place = `pool ${POOL}`;
  const nodes = Object.values(store.table("node"));
  // A single node may be cordoned for another reason.
  const isDrained = nodes.filter((node) => node.unschedulable).length > nodes.length / 10;
  const kubectl = (key, line, more) => trial(key, { place, ...more, command: line, body: { do: "kubectl", argv: line.split(" ") } });
  return {
    key: "pool", title: t("Drain a pool"),
    text: t("Drain the nodes in the {name} pool. They stop accepting new pods, and their existing pods are evicted one by one.", { name: POOL }),
    asks: t("How many customer requests will fail?"),
    options: [["a", t("None")], ["b", t("Some")], ["c", t("All")]],
    look(at) {
      if (store.liveNow() - at < SHOCK_MS) return null;
      const { ok, slow, errors } = rates(store.live);
      return { answer: errors < FAILS ? "a" : ok + slow < FAILS ? "c" : "b", n: errors };
    },
    says: ({ answer, n }) => (answer === "a" ? t("No requests are failing. As pods are evicted, replacements start on other nodes.") : t("{n} requests per second are failing.", { n: number(n) })),
    act: kubectl("pool", `kubectl drain -l pool=${POOL} --ignore-daemonsets`, { danger: true, disabled: isDrained, label: t("Drain the {name} pool", { name: POOL }) }),
    back: isDrained && kubectl("", `kubectl uncordon -l pool=${POOL}`, { label: t("Uncordon the {name} pool", { name: POOL }) }),
    places: [place], undo: place,
  };
}
