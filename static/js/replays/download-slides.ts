// Download slides: has a hidden player draw each stop, and saves them as a .pptx file. The server draws nothing.

import { exchange } from "../core/requests.ts";
import { saveFile } from "../export.js";
import { language, t } from "../words.js";
import { buildDeck } from "./deck.ts";
import { withPlayer } from "./hidden-player.ts";
import { isChosen, listSlides } from "./slide-choice.tsx";
import type { Slide, SlideSource } from "./slide.ts";

const button = document.querySelector<HTMLButtonElement>("#slides")!;
const status = document.querySelector("#slides-status span")!;
const progress = document.querySelector("progress")!;
const choice = document.querySelector<HTMLDetailsElement>("#slide-choice")!;
const form = document.querySelector<HTMLFormElement>("#settings");
const { player = "", link } = button.dataset;

/** Save what the owner has changed, because the slides mustn't include a chapter that they just unchecked. */
async function save(settings: HTMLFormElement): Promise<boolean> {
  const inputs = [...settings.elements].filter((each) => each instanceof HTMLInputElement);
  const isEdited = ({ type, checked, defaultChecked, value, defaultValue }: HTMLInputElement) =>
    type === "checkbox" ? checked !== defaultChecked : value !== defaultValue;
  if (!inputs.some(isEdited) && !("refused" in settings.dataset)) return true;
  const submitter = settings.querySelector<HTMLButtonElement>("[name=save]")!;
  const body = new FormData(settings, submitter);
  if (!(await exchange(location.href, { body })).ok) {
    // The server's page says what's wrong.
    settings.requestSubmit(submitter);
    return false;
  }
  for (const input of inputs) {
    if (input.type === "checkbox") input.defaultChecked = body.has(input.name);
    else input.defaultValue = body.get(input.name) as string;
  }
  document.querySelector<HTMLIFrameElement>("iframe.preview")!.contentWindow!.location.reload();
  return true;
}

async function download(source: SlideSource): Promise<void> {
  if (choice.open) listSlides(source);
  const [chosen, slides] = [source.slides.filter(isChosen), [] as Slide[]];
  const total = chosen.length;
  if (!total) {
    status.textContent = t("Choose at least one slide.");
    return;
  }
  for (const { draw } of chosen) {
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

function fail(error: unknown): void {
  status.textContent = t("The slides couldn’t be made. Check your connection, and try again.");
  console.warn(error);
}

choice.addEventListener("toggle", () => choice.open && withPlayer(player, listSlides).catch(fail));

button.disabled = false;
button.addEventListener("click", async () => {
  if (!progress.hidden || form?.reportValidity() === false) return;
  progress.removeAttribute("value");
  progress.hidden = false;
  status.textContent = t("Preparing the slides…");
  try {
    if (!form || (await save(form))) await withPlayer(player, download);
  } catch (error) {
    fail(error);
  } finally {
    progress.hidden = true;
  }
});
