import { loadChunk } from "../core/chunks.ts";

/** Make every `data-connect` button open the Connect kubectl dialog, whose code loads on demand. */
export function startConnect(getLab) {
  document.addEventListener("click", async ({ target }) => target.closest("[data-connect]") && (await loadChunk(import("./dialog.js"))).openDialog(getLab));
}
