// Opens a replay's player in a hidden frame, where it lists and draws slides instead of playing.

import { request } from "../core/requests.ts";
import { language } from "../words.js";
import { PICTURE, SLIDE_FRAME, type SlideSource, type SlideWindow } from "./slide.ts";

const RECORDING = 202;
const POLL_MS = 1_000;
/** A browser doesn't paint a frame that is hidden or out of view. */
const INVISIBLE = "position: fixed; top: 0; right: 0; border: 0; opacity: 0; pointer-events: none";

/** The player stays open until `use` is done. */
export async function withPlayer(url: string, use: (source: SlideSource) => Promise<void> | void): Promise<void> {
  const src = `${url}?lang=${language}&theme=${document.documentElement.dataset.theme}`;
  while ((await request(src, { method: "HEAD" })).status === RECORDING)
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  const frame = document.createElement("iframe");
  try {
    await new Promise((onload) => {
      Object.assign(frame, PICTURE, { src, name: SLIDE_FRAME, inert: true, onload });
      frame.style.cssText = INVISIBLE;
      document.body.append(frame);
    });
    const { slideSource } = frame.contentWindow as SlideWindow;
    if (!slideSource) throw new Error("The replay didn't load");
    await use(await slideSource);
  } finally {
    frame.remove();
  }
}
