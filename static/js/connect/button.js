import { openDialog } from "./dialog.js";

/** Make every `data-connect` button open the Connect kubectl dialog. */
export function startConnect(getLab) {
  document.addEventListener("click", ({ target }) => target.closest("[data-connect]") && openDialog(getLab));
}
