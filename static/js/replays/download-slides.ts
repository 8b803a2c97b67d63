// Download slides, on a replay's own page.

import { exchange } from "../core/requests.ts";
import { withPlayer } from "./hidden-player.ts";
import { makeSlides, reportFailure } from "./make-slides.ts";
import { isChosen, listSlides } from "./slide-choice.tsx";
import type { SlideSource } from "./slide.ts";

const button = document.querySelector<HTMLButtonElement>("#slides")!;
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

function choose(source: SlideSource): SlideSource["slides"] {
  if (choice.open) listSlides(source);
  return source.slides.filter(isChosen);
}

choice.addEventListener("toggle", () => choice.open && withPlayer(player, listSlides).catch(reportFailure));

button.disabled = false;
button.addEventListener("click", () => {
  if (form?.reportValidity() === false) return;
  void makeSlides({ players: [player], prepare: async () => !form || save(form), choose, link });
});
