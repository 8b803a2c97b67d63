// Keeps the list of students on an exam's live page up to date.

import { request } from "../core/requests.ts";

const REFRESH_MS = 5_000;

const seats = document.getElementById("seats")!;
const offline = document.getElementById("offline")!;
let shown = "";

const load = async (): Promise<string> => (await request("?refresh", { redirect: "error" })).text();

async function refresh(): Promise<void> {
  const html = await load().catch(() => "");
  offline.hidden = html !== "";
  // Replacing a button while it's pressed would swallow the click.
  if (html && html !== shown && !seats.matches(":active")) {
    const focused = seats.querySelector(":focus")?.id;
    seats.replaceChildren(...new DOMParser().parseFromString(html, "text/html").body.children);
    shown = html;
    if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
  }
  setTimeout(refresh, REFRESH_MS);
}

setTimeout(refresh, REFRESH_MS);
