// A lesson while it is being written: a saved file renews the page at the same step, and what is wrong in the
// files stands over it. Only a site that `lesson try` has started has this script on its pages.

import { request, send } from "./core/requests.ts";

const PERIOD_MS = 700;
const panel = document.getElementById("wrong");
const address = `/lesson/${encodeURIComponent(panel.dataset.name)}/written`;
const shown = JSON.parse(document.getElementById("written").textContent);

/** Say what is wrong; a list that has not changed is left alone, for it is read aloud. */
function tell(problems) {
  const list = panel.querySelector("ul");
  if (JSON.stringify(problems) === list.dataset.told) return;
  list.dataset.told = JSON.stringify(problems);
  list.replaceChildren(...problems.map((problem) => Object.assign(document.createElement("li"), { textContent: problem })));
  panel.querySelector(".num").textContent = problems.length;
  panel.hidden = !problems.length;
}

async function look() {
  const now = await send(address).catch(() => null);
  // The site is being started anew: it comes back.
  if (!now) return;
  tell(now.problems);
  const changed = ["lab", "steps", "words"].filter((part) => now[part] !== shown[part]);
  if (changed.length && (await renewed(changed))) location.reload();
}

/** Have the step begin again if more than words has changed; false if that has to be asked for again. */
async function renewed(changed) {
  if (!shown.words || (changed.length === 1 && changed[0] === "words")) return true;
  const body = new URLSearchParams(changed.map((part) => ["changed", part]));
  return request(address, { body }).then(() => true, () => false);
}

async function follow() {
  await look();
  setTimeout(follow, PERIOD_MS);
}

tell(shown.problems);
follow();
