// Controls that the instructor's home page and the library's editor share: notices and busy buttons.

/** Show that a submit button is waiting, and ignore further clicks. A double click would open two classes. */
export function submitOnce() {
  document.addEventListener("submit", (event) => {
    if (event.defaultPrevented) return;
    if (document.querySelector("[data-submitted]")) return event.preventDefault();
    event.submitter?.setAttribute("aria-busy", "true");
    event.target.dataset.submitted = "";
    // The user may cancel the navigation, and there's no event for that.
    setTimeout(reset, RETRY_AFTER_MS);
  });
  addEventListener("pageshow", reset);
}

const RETRY_AFTER_MS = 10_000;

function reset() {
  for (const form of document.querySelectorAll("[data-submitted]")) {
    delete form.dataset.submitted;
    for (const control of form.elements) control.removeAttribute("aria-busy");
  }
}

/** Return a new element with properties and children. Strings become text. */
export function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/**
 * Replace the notices in a place with a new one.
 * @param {HTMLElement} place
 * @param {"bad"|"warn"} tone
 * @param {string} text
 * @param {Object<string, () => void>} [actions] buttons, by label
 */
export function showNotice(place, tone, text, actions = {}) {
  const buttons = Object.entries(actions).map(([label, onclick]) => element("button", { type: "button", className: "small", onclick }, label));
  const notice = element("p", { className: `notice ${tone}` }, element("span", {}, text), ...buttons);
  notice.setAttribute("role", "alert");
  place.replaceChildren(notice);
}
