// What the picture, the inspector and the time controls can do to a lab, on any page.

import type { Lab, Pace } from "../core/lab.ts";
import { neighbour } from "./time/events.js";
import { togglePastPlayback } from "./time/play-past.ts";
import { type Tools, report } from "./tools.tsx";

export type Select = (kind: string | null, key?: string, byKey?: boolean) => void;

export interface TimeActions {
  /** Show an earlier instant, or the present with null. */
  look(at: number | null): void;
  /** Show the previous or the next event. */
  lookBeside(direction: -1 | 1): void;
  /** Play the past from the moment on screen, or stop there. */
  togglePast(): void;
  /** Resolves to whether the lab accepted the change. */
  pace(change: Partial<Pace> & { step?: boolean }): Promise<boolean>;
}

export interface ObjectActions {
  select: Select;
  ask(question: object): Promise<unknown>;
  command(body: { do: string }, place: string): Promise<unknown>;
  /** Follow a request from a pod, or from outside the cluster. The lab suggests a URL if there's none. */
  trace(request?: { url?: string; from?: string; attempt?: number; browser?: object }, byKey?: boolean): void;
  run: Tools["run"];
  edit: Tools["edit"];
  write: Tools["write"];
}

export function timeActions(lab: Lab): TimeActions {
  const {
    store,
    store: { past },
  } = lab;

  function look(at: number | null): void {
    if (at === null || at >= store.liveNow()) past.leave();
    else past.look(Math.max(store.settings.opened, at)).catch(report);
  }

  return {
    look,
    togglePast: () => togglePastPlayback(store).catch(report),
    lookBeside(direction) {
      const event = neighbour(store.history.marks, past.at ?? store.liveNow(), direction);
      if (!event && direction < 0) return;
      past.stepped = event;
      look(event?.at ?? null);
    },
    pace: (pace) =>
      lab
        .enter({ pace })
        .then(() => true, report)
        .then(Boolean),
  };
}

export function objectActions(lab: Lab, tools: Tools, select: Select): ObjectActions {
  return {
    select,
    ask: (question) => lab.ask(question),
    command: (body, place) => lab.press(body, place),
    trace: ({ url = "", from = "", attempt = 0, browser } = {}, byKey = false) =>
      select("Request", JSON.stringify({ url, from, attempt, browser }), byKey),
    run: (line, changesLab) => tools.run(line, changesLab),
    edit: (kind, key, target) => tools.edit(kind, key, target),
    write: (name, text) => tools.write(name, text),
  };
}
