// The laws of the vote's and the autoscaler's close-ups. They have the same form as those in laws.mjs.

import { claimOf, metricOf, scalingOf, TOLERANCE } from "../../static/js/views/close-ups/scaling-model.ts";
import { voteOf } from "../../static/js/views/close-ups/vote-model.ts";
import { isElection } from "../../static/js/core/beats.ts";

const storeOf = ({ tables, beat }) => ({ table: (name) => tables[name] ?? {}, beat });
const majorityOf = ({ etcdVoters }) => Math.floor(etcdVoters.length / 2) + 1;

/** When each of the vote's claims is true. An election's claims are the caption's, which has its own laws. */
const VOTE_CLAIMS = {
  saved: (truth, { n }) => truth.writes && n >= majorityOf(truth),
  barely: (truth, { n }) => truth.writes && n === majorityOf(truth) && !truth.spare,
  waiting: (truth) => truth.writes,
  "can-lose": (truth, { spare }) => truth.writes && spare === truth.spare,
  "no-spare": (truth) => truth.writes && !truth.spare,
  "one-side": (truth, { n }) => truth.writes && n === truth.voters && truth.cables.length > 0,
  "too-few": (truth, { n }) => !truth.writes && n === truth.voters && n < majorityOf(truth),
  split: (truth) => !truth.writes && truth.voters < majorityOf(truth) && truth.cables.length > 0,
  refuses: (truth) => !truth.writes,
};

/** When each of the autoscaler's claims is true. `usage` is the average of the gauges, as a share of the real target. */
const SCALING_CLAIMS = {
  off: ({ spec, replicas }, { n }) => !spec && n === replicas,
  blocked: ({ truth }) => !truth.writes,
  "no-request": ({ pods }) => pods.some(({ requests }) => !requests.cpu || !requests.memory),
  unmeasured: ({ spec }) => Boolean(spec),
  above: ({ spec, usage, replicas }, { n }) => usage > 1 && n >= replicas && n <= spec.max,
  "at-max": ({ spec, usage }, { n, limit }) => usage > 1 && limit === spec.max && n > limit,
  "at-min": ({ spec }, { n, limit }) => limit === spec.min && n < limit,
  waiting: ({ usage }) => usage > 1,
  close: ({ usage, replicas }, { n }) => Math.abs(usage - 1) <= TOLERANCE + 0.03 && n === replicas,
  below: ({ spec, usage, replicas }, { n }) => usage < 1 && n < replicas && n >= spec.min,
  stays: ({ usage, replicas }, { n }) => usage < 1 && n === replicas && (usage * n) / (n - 1) > 0.97,
  asks: ({ spec }, { n }) => n >= spec.min,
};

export const CONTROL_LAWS = {
  "the vote counts every member, and only claims a majority that exists": {
    *check(screen) {
      const { truth, beat, vote = voteOf(storeOf(screen)) } = screen;
      if (!truth.etcdVoters.length || isElection(beat)) return;
      const { key, params } = vote.claim;
      const counts = { all: truth.etcdVoters.length, quorum: majorityOf(truth) };
      yield ["the seats", vote.all === counts.all && vote.quorum === counts.quorum];
      yield ["the counts", Object.entries(counts).every(([name, n]) => (params[name] ?? n) === n)];
      if (VOTE_CLAIMS[key]) yield [key, VOTE_CLAIMS[key](truth, params)];
      yield ["one majority", vote.tallies.filter(({ hasMajority }) => hasMajority).length <= Number(truth.voters >= counts.quorum)];
      for (const name of vote.tallies.flatMap(({ voters }) => voters)) yield [`${name} votes`, truth.machines[name].power === "on"];
    },
    // It forgets the members that are down.
    plant: (screen) => ({ vote: { ...voteOf(storeOf(screen)), all: screen.truth.voters } }),
  },
  "an autoscaler's close-up agrees with its gauges and its spec": {
    *check(screen) {
      const { truth, tables, alter = (claim) => claim } = screen;
      for (const [name, { replicas }] of Object.entries(truth.templates)) {
        const [store, key] = [storeOf(screen), `default/Deployment/${name}`];
        if (!tables.workload?.[key] || tables.tile) continue;
        const scaling = scalingOf(store, key);
        const metric = metricOf(scaling);
        const claim = alter(claimOf(store, scaling, metric, true));
        const spec = truth.autoscalerSpecs[name];
        const gauges = scaling.pods.flatMap(([id, pod]) => (pod.state === "ok" ? (metric.usageOf(id, pod) ?? []) : []));
        const usage = gauges.reduce((a, b) => a + b, 0) / gauges.length / spec?.target;
        const pods = truth.pods.filter((pod) => pod.key.startsWith(`default/${name}-`));
        yield [`${claim.key} of ${name}`, SCALING_CLAIMS[claim.key]({ truth, spec, replicas, usage, pods }, claim.params)];
      }
    },
    plant: () => ({ alter: (claim) => (claim.key === "above" ? { ...claim, key: "below" } : claim) }),
  },
};
