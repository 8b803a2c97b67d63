// The caption has one subject. While requests fail, that's the worst harm. Otherwise, it's the most serious news.

import { isElection } from "../../../core/beats.ts";
import type { Caption } from "../model/scene.ts";
import type { PictureStore } from "../view.ts";
import * as apps from "./apps.ts";
import type { Claim, Report } from "./claims.ts";
import { reassurance, slowRequests } from "./customers.ts";
import { caveat, doubted, mayCustomersFail } from "./guesses.ts";
import { worstHarm } from "./harm.ts";
import * as plane from "./plane.ts";
import * as workers from "./workers.ts";

interface Options {
  /** False in lessons whose next question may be what comes next. Their own text reports a rollout. */
  foretells?: boolean;
  mayAct?: boolean;
  /** A lesson counts the failed requests of its own step, so it only reports the recovery of a worker. */
  isLesson?: boolean;
}

type Store = Pick<PictureStore, "table" | "beat" | "readAt">;

export function captionOf(store: Store, options: Options = {}): Caption {
  const harm = worstHarm(store);
  const { level, happened, next = [], otherwise, subject, about } = harm ?? withDoubt(store, newsOf(store, options));
  const then = options.foretells !== false && next.length ? next : (otherwise ?? reassurance(store, level === "warn"));
  const rest = [...then, ...caveat(store, [...happened, ...then])];
  const join = (claims: Claim[]) => claims.map(({ text }) => text).join(" ");
  return {
    level: harm ? "bad" : level,
    happened: join(happened),
    next: join(rest),
    claims: [...happened, ...rest],
    subject,
    about: about ?? (subject && `${subject.kind}/${subject.key}`),
  };
}

/** Whatever the news is, it mustn't hide that customers may be failing. */
function withDoubt(store: Store, news: Report): Report {
  if (!mayCustomersFail(store) || news.happened.some(({ key }) => key === "doubt")) return news;
  const facts = news.happened.filter(({ key }) => key !== "recovered");
  return { ...news, level: "warn", happened: [...facts, ...doubted(store)!.happened] };
}

function newsOf(store: Store, { foretells = true, mayAct = false, isLesson = false }: Options): Report {
  const scaled = isLesson ? undefined : apps.autoscaled(store, store.readAt);
  return (
    plane.lostQuorum(store) ??
    plane.election(store, isElection(store.beat) ? store.beat : undefined) ??
    workers.awaitedWorkers(store) ??
    workers.unregisteredWorker(store) ??
    (plane.wasLastActedOn(store) ? plane.weakened(store) : undefined) ??
    apps.trouble(store, mayAct && !isLesson) ??
    workers.evictedWorkers(store) ??
    apps.change(store, scaled) ??
    slowRequests(store) ??
    plane.weakened(store) ??
    doubted(store) ??
    (foretells ? apps.finishedRollout(store, store.readAt) : undefined) ??
    scaled ??
    workers.aftermath(store, store.readAt, isLesson, mayAct && !isLesson) ??
    apps.calm(store, mayAct)
  );
}
