// Download slides: has a hidden player draw each stop, and saves them as a .pptx file. The server draws nothing.

import { saveFile } from "../export.js";
import { language, t } from "../words.js";
import { buildDeck } from "./deck.ts";
import { PICTURE, type Slide, SLIDE_FRAME, type SlideSource, type SlideWindow } from "./slide.ts";

const RECORDING = 202;
const POLL_MS = 1_000;

const button = document.querySelector<HTMLButtonElement>("#slides")!;
const status = document.querySelector("#slides-status span")!;
const progress = document.querySelector("progress")!;
const form = document.querySelector<HTMLFormElement>("#settings");

/** Save what the owner has typed, because the slides mustn't include a chapter that they just unchecked. */
async function save(settings: HTMLFormElement): Promise<boolean> {
  const submitter = settings.querySelector<HTMLButtonElement>("[name=save]")!;
  const { ok } = await fetch(location.href, { method: "POST", body: new FormData(settings, submitter) });
  if (ok) document.querySelector<HTMLIFrameElement>("iframe.preview")!.contentWindow!.location.reload();
  // The server's page says what's wrong.
  else settings.requestSubmit(submitter);
  return ok;
}

async function openPlayer(frame: HTMLIFrameElement): Promise<SlideSource> {
  const src = `${button.dataset.player}?lang=${language}&theme=${document.documentElement.dataset.theme}`;
  while ((await fetch(src, { method: "HEAD" })).status === RECORDING)
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  await new Promise((onload) => {
    Object.assign(frame, PICTURE, { src, name: SLIDE_FRAME, className: "slide-frame", inert: true, onload });
    document.body.append(frame);
  });
  const { slideSource } = frame.contentWindow as SlideWindow;
  if (!slideSource) throw new Error("The replay didn't load");
  return slideSource;
}

async function download(frame: HTMLIFrameElement): Promise<void> {
  const [source, slides, { link }] = [await openPlayer(frame), [] as Slide[], button.dataset];
  const total = source.slides.length;
  for (const draw of source.slides) {
    status.textContent = t("Drawing slide {number} of {total}. Keep this tab in front.", {
      number: slides.length + 1,
      total,
    });
    progress.value = slides.length / total;
    const slide = await draw();
    slides.push(link ? { ...slide, notes: `${slide.notes}\n${t("Play the replay: {link}", { link })}` } : slide);
  }
  const name = `${source.title.replace(/[\p{C}\s"*./:<>?\\|]+/gu, " ").trim() || "replay"}.pptx`;
  saveFile(name, await buildDeck(source, slides, language));
  status.textContent = t("Downloaded {name}", { name });
}

button.disabled = false;
button.addEventListener("click", async () => {
  if (!progress.hidden || form?.reportValidity() === false) return;
  const frame = document.createElement("iframe");
  progress.removeAttribute("value");
  progress.hidden = false;
  status.textContent = t("Preparing the slides…");
  try {
    if (!form || (await save(form))) await download(frame);
  } catch (error) {
    status.textContent = t("The slides couldn’t be made. Check your connection, and try again.");
    console.warn(error);
  } finally {
    frame.remove();
    progress.hidden = true;
  }
});
