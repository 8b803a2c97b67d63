// The sandboxed frame that shows a page's HTML.
//
// Three layers each keep a page from running scripts or sending requests: the sanitizer, the sandbox and the frame's
// own Content-Security-Policy. A srcdoc frame inherits the site's policy too, but that one allows requests to the site.
// `allow-same-origin` lets this page draw into the frame and handle its clicks. Never add `allow-scripts`.

import { Component, h, render } from "preact";
import { t } from "../words.js";
import { addFallbackFont, lendFont } from "./fonts.js";
import { FIELD_PREFIX, sanitize } from "./sanitizer.js";

// Without the letter spacing, Chromium reuses the boxes that it drew for a short text before the Korean font arrived.
const EMPTY_PAGE = `<!doctype html><html lang="en"><title>Page</title>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'; base-uri 'none'">
<meta http-equiv="x-dns-prefetch-control" content="off">
<style>
:where(html) { font: 14px/1.45 system-ui, sans-serif; overflow-wrap: break-word; letter-spacing: 0.01px }
:where(body) { margin: 12px }
:where(h1) { font-size: 1.5em }
:where(a[role=link]) { color: #0b57d0; text-decoration: underline; cursor: pointer }
:where(button, input, select, textarea) { font-family: inherit }
[data-masked] { -webkit-text-security: disc }
</style>`;
const SUBMITTERS = "form button:not([type=button], [type=reset]), form input[type=submit]";
const CONTROLS = `a[data-url], ${SUBMITTERS}`;
const EDITABLE = "input[name]:not([type=hidden], [type=submit]), select[name], textarea[name]";
const TEXT_FIELDS = "input:not([type=button], [type=checkbox], [type=radio], [type=reset], [type=submit]), textarea";

/** Return whether a text field of a page has the keyboard focus. */
export const isTyping = () => Boolean(document.activeElement?.contentDocument?.activeElement?.matches(TEXT_FIELDS));

/**
 * Props: `html` is the page, or null to hide the frame. `visit` changes with each navigation, which clears the forms.
 * `onOpen(url, data, isPost)` is called for a link or a form, with the URL as the page wrote it.
 * Without it, the page is only a picture, so Tab skips it.
 */
export class PageFrame extends Component {
  page = null;
  drawn = {};
  /** What the user has entered, by field. It outlives an error page that replaces the form for a while. */
  drafts = new Map();
  /** WebKit calls no listeners in a frame without scripts, so the links and buttons are repeated below it. */
  needsControls = false;

  onLoad = ({ target }) => {
    this.page = target.contentDocument;
    this.drawn = {};
    this.page.addEventListener("input", (event) => lendFont(this.page, event.data ?? ""));
    this.page.addEventListener("click", (event) => this.onActivate(event));
    this.page.addEventListener("keydown", (event) => event.key === "Enter" && !event.isComposing && this.onActivate(event));
    this.needsControls = true;
    this.page.addEventListener("probe", () => (this.needsControls = false));
    this.page.dispatchEvent(new Event("probe"));
    this.forceUpdate();
  };

  onActivate(event) {
    const { target, type } = event;
    const isImplicitSubmit = type === "keydown" && target.matches("form input");
    const control = target.closest(CONTROLS) ?? (isImplicitSubmit && (target.form.querySelector(SUBMITTERS) ?? target));
    if (!control) return;
    event.preventDefault();
    this.activate(control);
  }

  activate(control) {
    const { form } = control;
    if (!form) return this.props.onOpen?.(control.dataset.url);
    if (control.disabled || !form.reportValidity()) return undefined;
    const fields = [...new FormData(form), ...(control.name && control.matches(SUBMITTERS) ? [[control.name, control.value]] : [])];
    const data = new URLSearchParams(fields.map(([name, value]) => [name.slice(FIELD_PREFIX.length), value]));
    return this.props.onOpen?.(form.dataset.url, String(data), form.dataset.method === "post");
  }

  componentDidUpdate() {
    const { html, visit } = this.props;
    if (!this.page || (html === this.drawn.html && visit === this.drawn.visit)) return;
    if (visit === this.drawn.visit) this.saveDrafts();
    else this.clear();
    this.drawn = { html, visit };
    if (html !== null) this.draw(html);
    if (this.needsControls) this.forceUpdate();
  }

  clear() {
    this.drafts.clear();
    render(null, this.page.body);
    this.page.defaultView.scrollTo(0, 0);
  }

  draw(html) {
    const { body } = this.page;
    const focused = isTyping() && this.page.activeElement.name;
    const { content, bodyAttributes } = sanitize(html);
    for (const name of body.getAttributeNames()) body.removeAttribute(name);
    for (const [name, value] of bodyAttributes) body.setAttribute(name, value);
    render(content, body);
    addFallbackFont(body);
    if (this.needsControls) disableOriginals(body);
    for (const field of body.querySelectorAll(EDITABLE)) {
      const [key, property] = draftOf(field);
      if (this.drafts.has(key) && field[property] !== this.drafts.get(key)) field[property] = this.drafts.get(key);
      if (field.name === focused && !isTyping()) field.focus();
    }
  }

  saveDrafts() {
    for (const field of this.page.body.querySelectorAll(EDITABLE)) {
      const [key, property, initial] = draftOf(field);
      if (field[property] === initial) this.drafts.delete(key);
      else this.drafts.set(key, field[property]);
    }
  }

  render({ html, onOpen }) {
    const controls = this.needsControls && html !== null ? [...this.page.body.querySelectorAll(CONTROLS)] : [];
    return [
      h("iframe", { key: "frame", hidden: html === null, tabindex: onOpen ? undefined : -1, title: t("The app’s page"), sandbox: "allow-same-origin", srcdoc: EMPTY_PAGE, onload: this.onLoad }),
      controls.length > 0 && h("div", { class: "browser-controls", role: "group", "aria-label": t("Links and buttons on the page") },
        controls.map((each) =>
          h("button", { type: "button", class: each.form && "submit", onclick: () => this.activate(each) }, each.textContent.trim() || each.value || each.dataset.url))),
    ];
  }
}

/** Where only the copies below the frame work, hide the page's buttons and draw its links as plain text. */
function disableOriginals(body) {
  for (const button of body.querySelectorAll(SUBMITTERS)) button.style.display = "none";
  for (const link of body.querySelectorAll("a[data-url]")) {
    link.removeAttribute("role");
    link.removeAttribute("tabindex");
    Object.assign(link.style, { color: "inherit", background: "none", textDecoration: "none", cursor: "text" });
  }
}

/** Return what identifies a field, the property that the user changes, and that property's initial value. */
function draftOf(field) {
  const forms = [...field.ownerDocument.forms];
  const key = `${forms.indexOf(field.form)} ${field.name}`;
  const isChoice = field.type === "checkbox" || field.type === "radio";
  return isChoice ? [`${key} ${field.value}`, "checked", field.defaultChecked] : [key, "value", field.defaultValue];
}
