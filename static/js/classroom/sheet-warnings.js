// The console's notice about problems in the cue sheet that was just opened. More may turn up as the sheet is played.

import { fill } from "../words.js";
import { element } from "./page-controls.js";

const POLL_MS = 1_000;

const notice = document.getElementById("sheet-warnings");
const { problems, url } = JSON.parse(document.getElementById("sheet-report").textContent);

function show(found) {
  const rows = found.map(({ line, text }) => element("li", {}, element("b", {}, line ? fill(notice.dataset.line, { n: line }) : ""), text));
  notice.querySelector("ul").replaceChildren(...rows);
  notice.hidden = !rows.length;
}

async function poll() {
  const response = await fetch(url, { redirect: "error" });
  if (response.status === 202) setTimeout(pollQuietly, POLL_MS);
  else if (response.ok) {
    // A problem without a line means that the check didn't finish, which is no reason to interrupt a class.
    const played = (await response.json()).problems.filter(({ line }) => line);
    if (played.length > problems.length) show(played);
  }
}

const pollQuietly = () => poll().catch(() => {});

notice.querySelector("button").addEventListener("click", () => (notice.hidden = true));
show(problems);
if (url) pollQuietly();
