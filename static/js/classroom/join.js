// Joining: the sixth character of a code goes on by itself. The page works without this.

const field = document.getElementById("class-code");
/** Hangul is one letter for up to four keys: the server reads it, when somebody presses the button. */
const isWhole = (text) => /^[a-z0-9]{6}$/i.test(text.replace(/[\s-]/g, ""));

field?.addEventListener("input", (event) => {
  if (!event.isComposing && isWhole(field.value)) field.form.requestSubmit();
});
document.getElementById("another-name")?.addEventListener("click", async ({ currentTarget }) => {
  const page = new DOMParser().parseFromString(await (await fetch(location.href)).text(), "text/html");
  const name = page.getElementById("name")?.value;
  if (name) currentTarget.form.elements.name.value = name;
});

const POLL_MS = 2_000;
const STILL_WAITING = 202;

/** Reload the waiting page as soon as the request has an answer. Network and server errors aren't answers. */
async function waitForApproval() {
  const response = await fetch(location.href, { method: "HEAD", redirect: "manual" }).catch(() => null);
  if (response && response.status !== STILL_WAITING && response.status < 500) location.reload();
  else setTimeout(waitForApproval, POLL_MS);
}
if (document.getElementById("request-number")) setTimeout(waitForApproval, POLL_MS);
