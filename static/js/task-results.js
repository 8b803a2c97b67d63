// Updates the results page while tasks are being graded. Only the parts that changed are replaced,
// so open tasks stay open and the reader keeps their place.

import { request } from "./core/requests.ts";

const POLL_MS = 3000;
const main = document.getElementById("main");
const offline = document.getElementById("offline");

function update(page) {
  const anchor = [...main.children].find((each) => each.getBoundingClientRect().bottom > 0);
  const top = anchor.getBoundingClientRect().top;
  for (const part of main.querySelectorAll("[data-version]")) {
    const fresh = page.getElementById(part.id);
    // The part is gone if the instructor has hidden the results.
    if (!fresh || fresh.dataset.version === part.dataset.version) continue;
    part.dataset.version = fresh.dataset.version;
    part.replaceChildren(...fresh.childNodes);
  }
  scrollBy(0, anchor.getBoundingClientRect().top - top);
  main.dataset.seen = page.getElementById("main").dataset.seen;
}

async function poll() {
  let html = "";
  try {
    html = await (await request(`${location.pathname}?seen=${main.dataset.seen}`)).text();
    offline.hidden = true;
  } catch (error) {
    if (error.status === 404) return;
    // The server may be restarting, so keep trying.
    offline.hidden = false;
  }
  if (html) update(new DOMParser().parseFromString(html, "text/html"));
  if (main.dataset.seen) setTimeout(poll, POLL_MS);
}

setTimeout(poll, POLL_MS / 3);
