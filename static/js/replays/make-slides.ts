// Has hidden players draw their stops, and saves them as one .pptx file. The server draws nothing.

import { saveFile } from "../export.js";
import { language, t } from "../words.js";
import { withPlayer } from "./hidden-player.ts";
import type { Slide, SlideSource } from "./slide.ts";

interface Order {
  /** The addresses of the replays, in the deck's order. */
  players: string[];
  /** Without one, the deck has its replay's title. */
  title?: string;
  /** Runs first. False cancels the download. */
  prepare?: () => Promise<boolean>;
  choose?: (source: SlideSource) => SlideSource["slides"];
  /** Where the replay is published. */
  link?: string;
}

const status = document.querySelector("#slides-status span")!;
const progress = document.querySelector<HTMLProgressElement>("#slides-status progress")!;

async function download({ players, title, choose = ({ slides }) => slides, link }: Order): Promise<void> {
  const slides: Slide[] = [];
  let deck = { title: "", colors: { background: "", title: "", subtitle: "" } };
  for (const [done, player] of players.entries()) {
    await withPlayer(player, async (source) => {
      deck = { title: title ?? source.title, colors: source.colors };
      const chosen = choose(source);
      for (const [index, { draw }] of chosen.entries()) {
        status.textContent = t("Drawing slide {number}. Keep this tab in front.", { number: slides.length + 1 });
        progress.value = (done + index / chosen.length) / players.length;
        const slide = await draw();
        slides.push(link ? { ...slide, notes: `${slide.notes}\n${t("Play the replay: {link}", { link })}` } : slide);
      }
    });
  }
  if (!slides.length) {
    status.textContent = t("Choose at least one slide.");
    return;
  }
  const { buildDeck } = await import("./deck.ts");
  const name = `${deck.title.replace(/[\p{C}\s"*./:<>?\\|]+/gu, " ").trim() || "replay"}.pptx`;
  saveFile(name, await buildDeck(deck, slides, language));
  status.textContent = t("Downloaded {name}", { name });
}

export function reportFailure(error: unknown): void {
  status.textContent = t("The slides couldn’t be made. Check your connection, and try again.");
  console.warn(error);
}

/** Download a deck, and show the progress in #slides-status. Does nothing while another deck is being made. */
export async function makeSlides(order: Order): Promise<void> {
  if (!progress.hidden) return;
  progress.removeAttribute("value");
  progress.hidden = false;
  status.textContent = t("Preparing the slides…");
  try {
    if (!order.prepare || (await order.prepare())) await download(order);
  } catch (error) {
    reportFailure(error);
  } finally {
    progress.hidden = true;
  }
}
