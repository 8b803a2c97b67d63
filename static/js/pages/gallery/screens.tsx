// Shows any screen of any lesson, with the lesson page's own components.

import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { send } from "../../core/requests.ts";
import { startPage } from "../../workspace/page.tsx";
import { LessonWorkspace } from "../lesson/lesson-workspace.tsx";
import { Player } from "../lesson/player.ts";
import { Run } from "../lesson/run.ts";
import type { Lesson, RunState } from "../lesson/types.ts";
import { type Frame, RecordedSocket } from "./recorded-socket.ts";

const LOADING = "#place[aria-busy=true], #place [aria-busy=true], .review-stage [aria-busy=true]";
const LOADING_POLL_MS = 50;
const LOADING_MS_MAX = 60_000;

interface Recording {
  lesson: Lesson;
  screens: Record<string, Frame & { run: RunState }>;
}

let player: Player | undefined;
const isFrozen = signal(false);
/** The server plays a whole lesson the first time that it's asked for one. */
const RECORDING_MS = 600_000;
let loaded: { name: string; recording: Recording } | undefined;

export async function loadLesson(name: string): Promise<Recording> {
  if (loaded?.name !== name)
    loaded = { name, recording: await send(`${name}.json`, undefined, { timeoutMs: RECORDING_MS }) };
  return loaded.recording;
}

/** Show a position such as "crash/predict", and wait until its layout has settled. */
export async function showScreen(name: string, position: string): Promise<void> {
  const {
    lesson,
    screens: { [position]: screen },
  } = await loadLesson(name);
  isFrozen.value = false;
  player ??= startPlayer(lesson, screen.run);
  Object.assign(player.run, { lesson, state: screen.run });
  player.lab.store.sentRequest = screen.request;
  player.lab.store.printed = screen.printed ?? [];
  RecordedSocket.latest.play(screen);
  await settle();
}

/** Stop redrawing until the next screen, which may have to be recorded first. */
export function freeze(): void {
  isFrozen.value = true;
}

function startPlayer(lesson: Lesson, state: RunState): Player {
  Object.assign(globalThis, { WebSocket: RecordedSocket });
  let page: VNode;
  startPage(
    () => player!.lab,
    () => {
      if (isFrozen.value) return page;
      player!.prepare();
      page = <LessonWorkspace player={player!} />;
      return page;
    },
  );
  const run = new Run(lesson, state, async () => ({}));
  return new Player(run);
}

/** A lesson's ending hides the picture, and has no recording for the figures in it. */
const findLoading = (): Element | undefined =>
  [...document.querySelectorAll(LOADING)].find((each) => each.checkVisibility());

/** The text decides how much room the picture has, and the picture adapts a frame later. */
export async function settle(): Promise<void> {
  const deadline = performance.now() + LOADING_MS_MAX;
  let previous = "";
  while (performance.now() < deadline) {
    await new Promise(requestAnimationFrame);
    const layout = [...document.querySelectorAll("#place, #place > *")]
      .map((each) => [each.clientHeight, each.scrollHeight, each.scrollTop])
      .join();
    const isLoading =
      document.fonts.status === "loading" || findLoading() || !document.querySelector("#place[aria-busy]");
    if (!isLoading && layout === previous) return;
    previous = isLoading ? "" : layout;
    if (!isLoading) continue;
    await Promise.all([document.fonts.ready, new Promise((resolve) => setTimeout(resolve, LOADING_POLL_MS))]);
  }
  throw new Error(`The screen ${player!.moment} didn't settle: ${findLoading()?.outerHTML.slice(0, 200) ?? previous}`);
}
