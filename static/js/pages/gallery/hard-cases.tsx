// Shows the labs of tools/gallery/hard_cases.py on the stage.

import { render, type VNode } from "preact";
import { BallotBox, planRound } from "../../core/elections.ts";
import { exchange } from "../../core/requests.ts";
import type { RaftMessage, State } from "../../core/rows.ts";
import { Store } from "../../core/store.ts";
import { CATALOG } from "../../views/figures/catalog.ts";
import { Figures } from "../../views/figures/figures.tsx";
import { MachinesView } from "../../views/machines-view.tsx";
import { type Layer, type Setup, WHOLE_LAB } from "../../views/stage/view.ts";
import nightStyles from "../on-call/night/night.module.css";
import { buildNight } from "../on-call/night/scene.ts";
import { Sight } from "../on-call/night/sight.ts";

export interface Screen {
  width: number;
  height: number;
  isProjected?: boolean;
  isRunning?: boolean;
  /** Whether having to scroll counts as a problem. */
  mustFit?: boolean;
}

/** Slow enough to study. */
const BEAT_MS = 600_000;

const PHONE_PX_MAX = 500;

const idle = () => {};

/** A day has no control plane nodes, and on a phone no control plane. */
function setupOfDay(width: number): Setup {
  const hidden: Layer[] = width > PHONE_PX_MAX ? ["members", "leaders"] : ["control-plane", "deployments", "scheduler"];
  return { layers: [...WHOLE_LAB.layers.filter((each) => !hidden.includes(each)), "widths"], namesZones: true };
}

/** Hold an election's first beat, in which a candidate asks for votes. */
function showRequests(
  store: Store,
  at: number,
  after: State,
  { before, messages }: { before: State; messages: RaftMessage[] },
): void {
  const box = new BallotBox();
  for (const message of messages) box.add(message);
  const [{ phase, tables }] = planRound(box.count(before, after, at)!, before, after);
  store.show(at, tables!);
  store.beat = { ...phase, id: 1, ms: BEAT_MS };
}

async function drawCloseUp(store: Store, row: string, isRunning: boolean): Promise<VNode> {
  const figures = new Figures(CATALOG);
  figures.loaded = new Map([[row.split(" ")[0], await CATALOG[row.split(" ")[0]]()]]);
  return figures.draw({ store, lab: null, actions: null, explains: true, light: [], isRunning }, [row]);
}

/** Draw a case as the free lab or the projector does, and return its element. */
export async function showCase(
  name: string,
  { width, height, isProjected, isRunning = false }: Screen,
): Promise<HTMLElement> {
  const { at, tables, selection, hasDetails, election, isFlight, lines, closeUp, isDay } = await (
    await exchange(`/stage/${name}.json`, { timeoutMs: 600_000 })
  ).json();
  const store = new Store("owner");
  if (election) showRequests(store, at, tables, election);
  else store.show(at, tables);
  store.hasDetails = hasDetails;
  if (selection) store.select(...(selection as [string, string]));
  const drawing = closeUp && (await drawCloseUp(store, closeUp, isRunning));
  const main = document.getElementById("main")!;
  const controls = isProjected || isDay ? null : { select: idle, command: idle };
  render(
    <div
      key={`${name} ${width}`}
      {...(lines && { class: nightStyles.night, "data-theme": "dark" })}
      id="diagram"
      style={{
        width: `${width}px`,
        height: `${height}px`,
        overflow: "hidden auto",
        background: "var(--stage)",
        position: "relative",
      }}
    >
      {drawing || (
        <MachinesView
          store={store}
          size={{ width, height }}
          setup={isDay ? setupOfDay(width) : WHOLE_LAB}
          explains
          select={idle}
          controls={controls}
          isProjected={isProjected}
          isRunning={isRunning}
          {...(lines && {
            controls: null,
            scene: buildNight({ sight: new Sight(lines), now: at, changedAt: 0, store, routes: ["shop.local/pay"] }),
          })}
        />
      )}
    </div>,
    main,
  );
  // A font only starts to load once its text has been laid out.
  main.getBoundingClientRect();
  await document.fonts.ready;
  if (isFlight) {
    const [[newest]] = Object.entries(store.table("pod")).sort(([, a], [, b]) => b.created - a.created);
    store.beat = { kind: "flight", pods: [newest], id: 1, ms: BEAT_MS };
  }
  // A close-up measures its room, and then fits its drawing to that.
  for (let frame = 0; frame < (closeUp ? 4 : 1); frame++) await new Promise(requestAnimationFrame);
  return document.getElementById("diagram")!;
}
