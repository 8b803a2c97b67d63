// Students' requests to return on another device, which the instructor approves or declines.

import { h } from "preact";
import { t } from "../words.js";

/** The student whom the instructor picked for a request, by the request's ID. */
const picked = new Map();

/** Draw the waiting requests, or nothing if there are none. */
export function returnRequests({ room }) {
  const requests = room.state.returns ?? [];
  return requests.length > 0 && h("section", { class: "returns", key: "returns", "aria-live": "polite" },
    h("h2", null, t("Returning on another device"), " ", h("small", null, t("approve only if the student shows you the same number"))),
    requests.map((request) => card(room, request)));
}

function card(room, request) {
  const student = room.rows.get(picked.get(request.id) ?? request.member);
  const isExact = room.rows.get(request.member)?.name === request.name;
  const joined = room.rows.get(request.joined);
  const isSending = room.isAsked("admit") || room.isAsked("decline");
  const button = (action, text, isReady) => h("button", { type: "button", class: `small ${action}`, disabled: isSending || !isReady, onclick: () => room.act(action, { request: request.id, member: student?.id }) }, text);
  return h("div", { class: "request", key: request.id },
    h("b", { class: "number num" }, request.number),
    h("div", null,
      isExact ? h("b", null, labelOf(student)) : [h("p", null, t("Entered “{name}”", { name: labelOf(request) })), picker(room, request, student)],
      student?.here && h("p", { class: "warning" }, t("Still connected on another device.")),
      joined && h("p", null, t("Also joined as {name}. Approving combines the two.", { name: joined.name }))),
    h("p", { class: "decision" }, button("admit", t("Approve"), student), button("decline", t("Decline"), true)));
}

const labelOf = ({ name, seat }) => (seat ? `${name} · ${t("seat {n}", { n: seat })}` : name);

/** Students who are away come first, because one of them is probably asking. */
function picker(room, request, student) {
  const rows = [...room.rows.values()].filter((row) => row.id !== request.joined).sort((a, b) => a.name.localeCompare(b.name));
  const group = (label, some) => some.length > 0 && h("optgroup", { label }, some.map((row) => h("option", { key: row.id, value: row.id, selected: row === student }, labelOf(row))));
  return h("select", { "aria-label": t("Choose the student"), onchange: (event) => {
    picked.set(request.id, Number(event.target.value));
    room.changed();
  } },
    h("option", { disabled: true, selected: !student }, t("Choose the student")),
    group(t("away"), rows.filter((row) => !row.here)),
    group(t("connected"), rows.filter((row) => row.here)));
}
