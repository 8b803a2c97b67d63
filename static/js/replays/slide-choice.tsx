// Choose slides: a checkbox for each slide. A field of the owner's form holds the IDs of the unchecked ones.

import { render } from "preact";
import type { SlideSource } from "./slide.ts";

const field = document.querySelector<HTMLInputElement>("[name=skipped_slides]")!;
const list = document.querySelector("#slide-choice ol")!;

export const isChosen = ({ id }: { id: string }): boolean => !field.value.split(" ").includes(id);

function choose(id: string, isKept: boolean): void {
  const others = field.value.split(" ").filter((each) => each && each !== id);
  field.value = (isKept ? others : [...others, id]).join(" ");
}

export function listSlides({ slides }: SlideSource): void {
  const rows = slides.map(({ id, title }) => (
    <li key={id}>
      <label>
        <input
          type="checkbox"
          checked={isChosen({ id })}
          onChange={(event) => choose(id, event.currentTarget.checked)}
        />
        {title()}
      </label>
    </li>
  ));
  render(rows, list);
}
