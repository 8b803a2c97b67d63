// The editor page for a library file: saving, checking, and keeping unsaved text safe.

import { describePlace } from "../core/queue-place.ts";
import { lasting } from "../storage.js";
import { many, number, t } from "../words.js";
import { openEditor } from "./library-editor.js";
import { closeMenusOnLeave } from "../ui/menu.ts";
import { element, showNotice, submitOnce } from "./page-controls.js";

const POLL_MS = 600;
const REQUEST_TIMEOUT_MS = 20_000;

const form = document.getElementById("file");
const [notices, status, problems, checkButton] = ["notices", "status", "problems", "run-check"].map((id) => document.getElementById(id));
const { id, kind, name } = form.dataset;
const checkHint = problems.firstElementChild;
const DRAFT = `library-draft-${id}`;

/** The text and version that the server has, as far as this page knows. */
let saved = { text: form.elements.text.defaultValue, version: form.elements.version.value };
let lastText = saved.text;
let saving = Promise.resolve(true);

const editor = await openEditor(form.elements.text, { isYaml: kind === "manifest", onChange, onCheck: check });
const isDirty = () => editor.read() !== saved.text;

// --- drafts

function readDraft() {
  return JSON.parse(lasting.getItem(DRAFT) ?? "null");
}

/** Keep unsaved text in the browser, so that it survives a crash or a reload. */
function storeDraft(text) {
  if (text !== saved.text) lasting.setItem(DRAFT, JSON.stringify({ text, version: saved.version }));
  // Another tab's draft stays.
  else if (readDraft()?.text === lastText) lasting.setItem(DRAFT, "null");
}

function restoreDraft() {
  const draft = readDraft();
  if (!draft || draft.text === saved.text) return;
  // With the draft's version, saving notices if the file has changed since.
  saved.version = draft.version;
  editor.write(draft.text);
  showNotice(notices, "warn", t("Your unsaved changes were restored."), { [t("Discard my changes")]: discard });
}

function onChange() {
  const text = editor.read();
  if (text === lastText) return;
  update(text);
  if (problems.querySelector(".passed")) problems.replaceChildren(checkHint);
}

function update(text = editor.read()) {
  storeDraft(text);
  lastText = text;
  status.textContent = text === saved.text ? t("Saved") : t("Unsaved changes");
  status.classList.toggle("unsaved", text !== saved.text);
}

// --- requests

/** Resolve to a response's status and JSON. The status is 401 if the session has expired, and 0 without a response. */
async function send(url, fields) {
  const body = fields && new FormData();
  body?.append("csrfmiddlewaretoken", form.elements.csrfmiddlewaretoken.value);
  for (const [key, value] of Object.entries(fields ?? {})) body.append(key, value);
  try {
    const response = await fetch(url, {
      method: fields ? "POST" : "GET", body, redirect: "manual", signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
      headers: { Accept: "application/json" },
    });
    return { ...(await response.json().catch(() => ({}))), status: response.type === "opaqueredirect" ? 401 : response.status };
  } catch {
    return { status: 0 };
  }
}

/** Signing in again changes the CSRF token, so a rejected request is retried with a new one. */
async function post(url, fields) {
  const answer = await send(url, fields);
  if (answer.status !== 403) return answer;
  const current = await send(form.dataset.read);
  if (!current.token) return current;
  for (const input of document.getElementsByName("csrfmiddlewaretoken")) input.value = current.token;
  return send(url, fields);
}

function explain(answer) {
  const keepBoth = { [t("Save as a new file")]: saveAsNew };
  if (answer.status === 401) {
    showNotice(notices, "warn", t("Your session has expired. Sign in again in a new tab, then come back and try again. Your text will still be here."), {
      [t("Sign in")]: () => window.open(form.dataset.signIn, "_blank", "noopener"),
    });
  } else if (answer.status === 409) {
    const overwrite = () => {
      saved = { text: null, version: answer.version };
      save();
    };
    showNotice(notices, "warn", answer.error, { ...keepBoth, [t("Overwrite with my version")]: overwrite, [t("Discard my changes")]: discard });
  } else if (answer.status === 404) showNotice(notices, "bad", t("This file is no longer in your library."), keepBoth);
  else if (answer.status === 413) showNotice(notices, "bad", t("The file is too long. Use at most {n} characters.", { n: number(Number(form.dataset.letters)) }));
  else showNotice(notices, "bad", answer.error ?? t("The server didn’t respond. Your text is still here. Try again in a moment."));
}

// --- saving

/** Save the text after any save in progress, and resolve to whether that worked. */
function save() {
  return (saving = saving.then(async () => {
    if (!isDirty()) return true;
    const text = editor.read();
    status.textContent = t("Saving…");
    const answer = await post(form.action, { text, version: saved.version });
    if (answer.status === 200) {
      saved = { text, version: answer.version };
      notices.replaceChildren();
    } else explain(answer);
    update();
    return answer.status === 200;
  }));
}

async function saveAsNew() {
  const text = editor.read();
  const answer = await post(form.dataset.new, { kind, name, text });
  if (answer.status !== 200) return explain(answer);
  saved.text = text;
  update();
  location.assign(answer.url);
}

async function discard() {
  const current = await send(form.dataset.read);
  if (current.status !== 200) return explain(current);
  saved = { text: current.text, version: current.version };
  editor.write(current.text);
  notices.replaceChildren();
  update();
}

// --- checking

async function check() {
  if (checkButton.hasAttribute("aria-busy")) return;
  checkButton.setAttribute("aria-busy", "true");
  const before = [...problems.childNodes];
  showProgress(0);
  const found = (await save()) && (await fetchProblems());
  checkButton.removeAttribute("aria-busy");
  if (found) showProblems(found);
  else problems.replaceChildren(...before);
}

function showProgress(place) {
  const text = describePlace(place) || (kind === "sheet" ? t("Playing the cue sheet…") : t("Checking…"));
  if (problems.textContent !== text) problems.replaceChildren(element("p", { className: "aside" }, text));
}

async function fetchProblems() {
  let answer = await post(checkButton.dataset.url, {});
  const { url } = answer;
  while (answer.status === 202) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    answer = await send(url);
    showProgress(answer.place);
  }
  if (answer.status !== 200) explain(answer);
  return answer.problems;
}

function showProblems(found) {
  const errors = found.filter((each) => each.severity === "error").length;
  const counts = [errors && many("{n} error", "{n} errors", errors), found.length > errors && many("{n} warning", "{n} warnings", found.length - errors)];
  const summary = element("h2", { className: found.length ? "" : "passed" }, counts.filter(Boolean).join(", ") || t("No problems found"));
  const rows = found.map(({ line, text, severity }) => element("li", {}, element(
    "button", { type: "button", className: severity, onclick: () => editor.jump(line || 1) },
    element("b", {}, severity === "error" ? t("Error") : t("Warning")),
    element("span", { className: "num" }, line ? t("Line {n}", { n: line }) : ""),
    element("span", {}, text),
  )));
  problems.replaceChildren(summary, ...(rows.length ? [element("ul", {}, ...rows)] : []));
  editor.mark(found.filter(({ line }) => line).map(({ line, text, severity }) => ({ line, column: 1, severity, message: text })));
}

// --- the page

// Rehearse, Teach, Rename and Duplicate use the stored file, so they save first.
document.addEventListener("submit", async (event) => {
  const { target, submitter } = event;
  if (target.closest(".confirm")) {
    saved.text = editor.read();
    update();
  } else if (target === form || isDirty()) {
    event.preventDefault();
    // A form ignores requestSubmit while its submit event is still being dispatched.
    if ((await save()) && target !== form) setTimeout(() => target.requestSubmit(submitter));
  }
});
for (const link of document.querySelectorAll(".menu a")) {
  link.addEventListener("click", async (event) => {
    if (!isDirty()) return;
    event.preventDefault();
    if (await save()) link.click();
  });
}
document.addEventListener("keydown", (event) => {
  if (event.code !== "KeyS" || !(event.ctrlKey || event.metaKey) || event.altKey) return;
  event.preventDefault();
  save();
});
addEventListener("beforeunload", (event) => {
  if (!isDirty()) return;
  event.preventDefault();
  event.returnValue = true;
});
checkButton.addEventListener("click", check);
closeMenusOnLeave();
submitOnce();
restoreDraft();
update();
if (location.hash === "#check") check();
