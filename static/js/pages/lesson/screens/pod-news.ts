// Tells a screen reader how the pods change while a step asks the learner to watch the diagram.

import { useLayoutEffect, useRef } from "preact/hooks";
import { isMany } from "../../../cluster/size.ts";
import { announce } from "../../../core/announce.ts";
import type { Store } from "../../../core/lab.ts";
import type { PodRow } from "../../../core/rows.ts";
import { claim } from "../../../views/stage/caption/claims.ts";
import { imageTag } from "../../../views/stage/model/pods.ts";
import { t } from "../../../words.js";

/** A sentence for each version of each app. */
type Summary = Map<string, string>;

export function summarize(all: PodRow[]): Summary {
  const pods = all.filter(({ system, deleting }) => !system && deleting === null);
  const nameOf = ({ app, image }: PodRow) => `${app} ${imageTag(image)}`;
  return new Map(
    [...new Set(pods.map(nameOf))].map((name) => {
      const own = pods.filter((pod) => nameOf(pod) === name);
      return [name, claim("pods-ready", { name, n: own.filter(({ ready }) => ready).length, all: own.length }).text];
    }),
  );
}

export function describeChanges(before: Summary, after: Summary): string {
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => before.get(name) !== after.get(name))
    .map((name) => after.get(name) ?? t("The last {name} pod was deleted.", { name }))
    .join(" ");
}

/** Each announcement covers everything since the previous one, and none comes after the wait. */
export function usePodNews(store: Store): void {
  const heard = useRef<Summary>(null);
  // A large cluster only sends some of its pods.
  const shown = store.loaded && !isMany(store) ? summarize(Object.values(store.table("pod"))) : null;
  heard.current ??= shown;
  useLayoutEffect(() => {
    if (!shown) return undefined;
    let isCurrent = true;
    announce(() => {
      if (!isCurrent) return "";
      const news = describeChanges(heard.current!, shown);
      heard.current = shown;
      return news;
    }, heard);
    return () => void (isCurrent = false);
  }, [shown && [...shown.values()].join()]);
}
