// The laws of a pod's and a Deployment's close-ups, checked on the moments that test_workload_laws.py sends.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import * as deployments from "../../static/js/views/close-ups/deployment-model.ts";
import * as pods from "../../static/js/views/close-ups/pod-model.ts";

const storeOf = ({ tables, at }) => ({ readAt: at, table: (name) => tables[name] ?? {} });
const isFinished = ({ phase }) => ["Succeeded", "Failed"].includes(phase);
const hasStopped = (truth, pod) => pod.phase === "Running" && !truth.running[pod.key];

/** When each of a pod's claims is true. */
const POD_CLAIMS = {
  plain: () => true,
  waiting: (truth, pod) => !pod.node && !truth.running[pod.key],
  starting: (truth, pod, { node }) => pod.node === node && pod.phase === "Pending",
  stopping: (truth, pod) => pod.deleted,
  finished: (truth, pod) => pod.phase === "Succeeded",
  lost: (truth, pod, { node }) => pod.node === node && hasStopped(truth, pod),
  down: (truth, pod, { name }) => pod.containers.includes(name) && (pod.containers.length > 1 || !truth.running[pod.key]),
  single: (truth, pod) => pod.containers.length === 1 && pod.hasAddress,
  address: (truth, pod, { n }) => pod.containers.length === n && pod.hasAddress,
  volume: (truth, pod, { n }) => pod.containers.length === n && pod.hasAddress && pod.sharesVolume,
};

/** When each of a Deployment's claims is true. `own` has the pods that it counts. */
const DEPLOYMENT_CLAIMS = {
  count: () => true,
  unwatched: ({ truth }) => !truth.writes || !truth.controller,
  lost: ({ truth, own }, { n }) => n <= own.filter((pod) => hasStopped(truth, pod)).length,
  paused: ({ truth, name }) => truth.paused.includes(name),
  stuck: ({ own, spec }) => own.some(({ image, ready }) => image === spec.image && !ready),
  rollout: ({ truth, name, spec }) => spec.old > 0 && !truth.paused.includes(name),
  short: ({ own, spec }, { n }) => own.length + n === spec.replicas,
  surplus: ({ own, spec }, { n }) => own.length - n === spec.replicas,
  unready: ({ own, spec }, { n }) => own.length === spec.replicas && own.filter(({ ready }) => !ready).length === n,
  made: ({ own, spec, before }, { n }) => own.length === spec.replicas && own.filter(({ key }) => !before.includes(key)).length === n,
  deleted: ({ own, spec, before }, { n }) => own.length === spec.replicas && before.length - own.length === n,
  empty: ({ own, spec }) => !own.length && !spec.replicas,
  steady: ({ truth, own, spec }, { n }) => n === spec.replicas && own.filter(({ key, image }) => truth.running[key] && image === spec.image).length === n,
};

const LAWS = {
  "a pod's close-up has its real containers, and only claims what they share": {
    *check(screen) {
      const { truth, tables } = screen;
      for (const pod of truth.pods) {
        if (!tables.pod?.[pod.key] || !tables.inside?.[pod.key]) continue;
        const open = pods.openPod(storeOf(screen), { ...tables.pod[pod.key], key: pod.key });
        const { key, params } = pods.claimOf([open]);
        yield [`${pod.key}: ${key}`, POD_CLAIMS[key](truth, pod, params)];
        yield [`${pod.key}: its containers`, String(open.containers.map(({ name }) => name)) === String(pod.containers)];
        yield [`${pod.key}: what runs`, open.containers.some(({ started }) => started !== null) === Boolean(truth.running[pod.key])];
      }
    },
    // Every container is drawn twice, so that one pod seems to hold two.
    plant: ({ tables }) => ({
      tables: { ...tables, inside: Object.fromEntries(Object.entries(tables.inside ?? {}).map(([key, row]) => [key, { ...row, containers: [...row.containers, ...row.containers] }])) },
    }),
  },
  "a Deployment's close-up counts its real pods, and gives the real reason for a difference": {
    *check(screen) {
      const { truth } = screen;
      for (const [name, spec] of Object.entries(truth.templates)) {
        const census = deployments.censusOf(storeOf(screen), `default/Deployment/${name}`);
        if (!census.row) continue;
        const isOwn = (pod) => pod.replicaSet.replace(/-[^-]*$/, "") === `default/${name}` && !pod.deleted && !isFinished(pod);
        const [own, before] = [truth.pods.filter(isOwn), screen.first.filter(isOwn).map(({ key }) => key)];
        const gap = screen.isScaledOnce ? deployments.gapOf(storeOf(screen), census) : undefined;
        const { key, params } = deployments.claimOf(census, true, gap);
        yield [`${name}: the counts`, census.want === spec.replicas && census.have === own.length];
        yield [`${name}: ${key}`, DEPLOYMENT_CLAIMS[key]({ truth, name, spec, own, before }, params)];
      }
    },
    // Pods that are being deleted still count.
    plant: ({ tables }) => ({ tables: { ...tables, pod: Object.fromEntries(Object.entries(tables.pod ?? {}).map(([key, pod]) => [key, { ...pod, deleting: null }])) } }),
  },
};

const moments = JSON.parse(readFileSync(0, "utf8"));
const violations = (law, screens) => screens.flatMap((each) => [...law.check(each)].flatMap(([what, holds]) => (holds ? [] : `${each.name}: ${what}`)));
const gaps = moments.filter(({ isScaledOnce }) => isScaledOnce).map((each) => deployments.gapOf(storeOf(each), deployments.censusOf(storeOf(each), "default/Deployment/cart")));
assert.deepEqual(new Set(gaps.filter(Boolean).map(({ made }) => made.length)), new Set([0, 2]), "the close-up tells of each scaling");
for (const [name, law] of Object.entries(LAWS)) {
  assert.deepEqual(violations(law, moments), [], name);
  assert.ok(violations(law, moments.map((each) => ({ ...each, ...law.plant(each) }))).length, `"${name}" didn't notice its planted fault`);
}
