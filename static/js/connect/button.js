import { say } from "../panels/notice.js";
import { t } from "../words.js";

/** Make every `data-connect` button open the Connect kubectl dialog. */
export function startConnect(getLab) {
  document.addEventListener("click", ({ target }) => target.closest("[data-connect]") && import("./dialog.js")
    .then(({ openDialog }) => openDialog(getLab), () => say(t("The dialog didn’t load. Reload the page."))));
}
