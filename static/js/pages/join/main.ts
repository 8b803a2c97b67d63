// The pages for joining a class. They work without this script, which submits a complete code and waits for approval.

import { exchange, request } from "../../core/requests.ts";

const field = document.querySelector<HTMLInputElement>("#class-code");
/** One Hangul character takes up to four keys, so a code typed that way waits for the button. */
const isWhole = (text: string) => /^[a-z0-9]{6}$/i.test(text.replace(/[\s-]/g, ""));

field?.addEventListener("input", (event) => {
  if (!(event as InputEvent).isComposing && isWhole(field.value)) field.form!.requestSubmit();
});
document.getElementById("another-name")?.addEventListener("click", async () => {
  const problem = document.getElementById("no-name")!;
  problem.hidden = true;
  const html = await request(location.href)
    .then((response) => response.text())
    .catch(() => "");
  const name = new DOMParser().parseFromString(html, "text/html").querySelector<HTMLInputElement>("#name")?.value;
  if (name) document.querySelector<HTMLInputElement>("#name")!.value = name;
  else problem.hidden = false;
});

const POLL_MS = 2_000;
const STILL_WAITING = 202;

/** Reload the waiting page as soon as the request has an answer. Network and server errors aren't answers. */
async function waitForApproval(): Promise<void> {
  const response = await exchange(location.href, { method: "HEAD", redirect: "manual" }).catch(() => null);
  const hasFailed = !response || response.status >= 500;
  document.getElementById("offline")!.hidden = !hasFailed;
  if (hasFailed || response.status === STILL_WAITING) setTimeout(waitForApproval, POLL_MS);
  else location.reload();
}
if (document.getElementById("request-number")) setTimeout(waitForApproval, POLL_MS);
