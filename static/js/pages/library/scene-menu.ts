// The list of scenes on Teach: its order, its total time, and its slides. This browser remembers the list.

import { makeSlides } from "../../replays/make-slides.ts";
import { lasting } from "../../storage.js";
import { announce } from "../../core/announce.ts";
import { t } from "../../words.js";
import { makeMovable } from "./reorder.ts";

const list = document.querySelector<HTMLElement>("#scenes")!;
const key = list.dataset.key!;

const rows = () => [...list.querySelectorAll("li")];
const boxOf = (row: Element) => row.querySelector("input")!;
const nameOf = (row: HTMLElement) => row.dataset.scene!;
const chosen = () => rows().filter((row) => boxOf(row).checked);

/** The list is stored as names in order, with "!" before each unchecked one. A new scene goes last. */
function restore(): void {
  for (const entry of (lasting.getItem(key) ?? "").split(" ").reverse()) {
    const row = rows().find((each) => nameOf(each) === entry.replace("!", ""));
    if (!row) continue;
    boxOf(row).checked = !entry.startsWith("!");
    list.prepend(row);
  }
}

function update(): void {
  const scenes = chosen();
  const minutes = scenes.reduce((total, row) => total + Number(row.dataset.minutes), 0);
  document.querySelector("#total")!.textContent = t("Scenes: {n} · {minutes} min", { n: scenes.length, minutes });
  document.querySelector<HTMLAnchorElement>("#notes")!.search = scenes.map((row) => `scene=${nameOf(row)}`).join("&");
  for (const button of document.querySelectorAll<HTMLButtonElement>("[data-needs-scenes]"))
    button.disabled = !scenes.length;
}

function save(): void {
  const entries = rows().map((row) => (boxOf(row).checked ? "" : "!") + nameOf(row));
  lasting.setItem(key, entries.join(" "));
  update();
}

export function startSceneMenu(): void {
  restore();
  update();
  list.addEventListener("change", save);
  for (const row of rows()) {
    makeMovable(row, row.querySelector(".grip")!, () => {
      save();
      announce(t("Position {n} of {total}", { n: rows().indexOf(row) + 1, total: rows().length }), "scene-order");
    });
  }
  document.querySelector("#slides")?.addEventListener("click", () => {
    const players = chosen().map((row) => `/replay/scene-${nameOf(row)}`);
    void makeSlides({ players, title: document.querySelector("#plan-title")!.textContent! });
  });
}
