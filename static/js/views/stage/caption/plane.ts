// What the caption says about the control plane.

import { namesOf } from "../../../cluster/inventory.ts";
import { connectedVoters, quorumOf } from "../../../core/quorum.ts";
import type { ElectionBeat } from "../../../core/beats.ts";
import type { Tables } from "../../../core/rows.ts";
import { type Claim, claim, type Report } from "./claims.ts";
import { reassurance } from "./customers.ts";

const NAMED_MAX = 3;
const about = "control-plane";

export function lostQuorum(store: Tables): Report | undefined {
  const { has, all, up, connected, quorum } = quorumOf(store);
  if (has || !all) return undefined;
  const happened = !up
    ? claim("plane-down")
    : up < quorum
      ? claim("too-few-voters", { n: up, all })
      : connected < quorum
        ? claim("split", { quorum })
        : claim("cannot-save");
  const names = namesOf(store).workers.filter((each) => {
    const lost = store.table("lost")[each];
    return lost?.fault === "off" && !lost.recovered;
  });
  const pods = names.length
    ? claim(names.length > NAMED_MAX ? "workers-failed" : "nothing-replaces", { names })
    : claim("pods-keep-running");
  return { about, level: "warn", happened: [happened], next: [pods, ...wayToQuorum(store)] };
}

/** Powering nodes on is only sure to help while their cables work. */
export function wayToQuorum(store: Tables): Claim[] {
  const [{ connected, quorum }, { members }] = [quorumOf(store), namesOf(store)];
  if (connected >= quorum) return [];
  const withPower = (power: string) => members.filter((name) => store.table("machine")[name].power === power);
  const [names, booting] = [withPower("off"), withPower("booting")];
  const n = quorum - connected - booting.length;
  const hasCut = Object.keys(store.table("link")).some((key) =>
    key.split("|").every((end) => end === "*" || members.includes(end)),
  );
  if (hasCut || names.length < n) return [claim("needs-majority")];
  return [n > 0 ? claim("power-on", { n, names }) : claim("booting", { name: booting[0] })];
}

export function election(store: Tables, round?: ElectionBeat): Report | undefined {
  const { all, quorum } = quorumOf(store);
  if (round?.winner) {
    const won = claim("won", { name: round.winner, n: round.votes[round.winner].length, all });
    return { about, level: "ok", happened: [won], next: [claim("can-save")] };
  }
  if (!all || connectedVoters(store, [store.table("office").etcd?.holder]).length >= quorum) return undefined;
  const step = {
    silence: claim("silence"),
    requests: claim("requests", { names: Object.keys(round?.votes ?? {}) }),
    replies: claim("replies", { quorum }),
    result: claim("result"),
  }[round?.kind ?? "silence"];
  const next = reassurance(store, true).length ? [step, claim("apps-unaffected")] : [step];
  return { about, level: "warn", happened: [claim("election")], next };
}

export function weakened(store: Tables): Report | undefined {
  const { connected, all, spare } = quorumOf(store);
  if (Object.values(store.table("quorum").etcd?.reaches ?? {}).every((names) => names!.length === all))
    return undefined;
  const happened = connected < all ? claim("works-with", { n: connected, all }) : claim("plane-cable");
  return { about, level: "warn", happened: [happened], next: [claim("spare", { n: spare })] };
}

/** Pods that were already waiting would hide the result of an action on the control plane. */
export function wasLastActedOn(store: Tables): boolean {
  const node = Object.values(store.table("story")).findLast(({ action }) => action)?.reason.params?.node;
  return namesOf(store).members.includes(String(node));
}
