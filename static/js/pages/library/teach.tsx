// The instructor's home page. Its forms work without this script, which adds reordering, slides, local times and one-step uploads.

import { render } from "preact";
import { language, t } from "../../words.js";
import { closeMenusOnLeave } from "../../ui/menu.ts";
import { startSceneMenu } from "./scene-menu.ts";
import { submitOnce } from "./submit-once.ts";

closeMenusOnLeave();
submitOnce();
startSceneMenu();

const localTime = new Intl.DateTimeFormat(language, {
  month: "short",
  day: "numeric",
  hour: "numeric",
  minute: "2-digit",
});
for (const time of document.querySelectorAll("time")) time.textContent = localTime.format(new Date(time.dateTime));

/** Links such as /teach#library lead to a section that starts out closed. */
function openLinkedSection(): void {
  const section = document.getElementById(location.hash.slice(1));
  if (!(section instanceof HTMLDetailsElement)) return;
  section.open = true;
  section.scrollIntoView();
}
openLinkedSection();
addEventListener("hashchange", openLinkedSection);
// A link to the current address doesn't change the hash.
document.querySelector('a[href$="#library"]')?.addEventListener("click", openLinkedSection);

const library = document.getElementById("library")!;
const input = document.querySelector<HTMLInputElement>("#upload")!;

/** The server drops an oversized request before it can explain why, so the limits are checked here too. */
function upload(): void {
  const files = [...input.files!];
  const [count, bytes] = [Number(input.dataset.files), Number(input.dataset.bytes)];
  if (files.length > count || files.reduce((sum, file) => sum + file.size, 0) > bytes) {
    const notices = document.getElementById("library-notices")!;
    const text = t("You can upload up to {n} files at a time, with a total size of {size} MB.", {
      n: count,
      size: bytes / 1e6,
    });
    render(
      <p class="notice bad" data-announce>
        {text}
      </p>,
      notices,
    );
    notices.scrollIntoView({ block: "nearest" });
    input.value = "";
  } else if (files.length) input.form!.requestSubmit();
}

input.addEventListener("change", upload);
library.addEventListener("dragover", (event) => {
  if (!event.dataTransfer!.types.includes("Files")) return;
  event.preventDefault();
  library.classList.add("dropping");
});
library.addEventListener("dragleave", () => library.classList.remove("dropping"));
library.addEventListener("drop", (event) => {
  event.preventDefault();
  library.classList.remove("dropping");
  input.files = event.dataTransfer!.files;
  upload();
});
