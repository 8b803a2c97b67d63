// The power button on a node in the diagram.

import { h } from "preact";
import { because, t } from "../words.js";
import { press, whyNot } from "../panels/act.js";
import { circle, path, rect } from "./pen.js";

/** The side of the area that takes a tap. The button itself is smaller. */
const TARGET = 40;

/** Describe the action that powers a machine off, or on if it's off. */
export function powerAction(name, machine) {
  const isOff = machine.power === "off";
  const verb = isOff ? "power-on" : "power-off";
  return {
    place: `power ${name}`, danger: !isOff, disabled: machine.power === "booting", term: verb,
    label: isOff ? t("Power on") : t("Power off"),
    aria: isOff ? t("Power on {name}", { name }) : t("Power off {name}", { name }),
    command: `${verb} ${name}`, body: { do: verb, node: name },
  };
}

/** Draw the button centered on a point. It must be the node's sibling, because the node is a button too. */
export function powerButton(store, actions, name, x, y) {
  const machine = store.table("machine")[name];
  if (!machine) return null;
  const action = powerAction(name, machine);
  action.disabled ||= !store.mayCommand;
  const { asked, waiting, onclick } = press(store, actions, action);
  const refusal = asked?.state === "refused" && because(asked.reason);
  // A finger needs more room than a pointer, but the node's name must still select the node.
  const target = { x: -TARGET / 2, y: -TARGET / 2 - 4, w: TARGET, h: TARGET };
  return h("g", {
    key: `power ${name}`, class: `pick power ${machine.power} ${waiting ? "waiting" : ""} ${refusal ? "refused" : ""}`,
    transform: `translate(${x} ${y})`, role: "button", tabindex: 0,
    "aria-label": action.aria, "aria-disabled": action.disabled ? "true" : undefined,
    "data-power": name, "data-term": action.term, "data-command": action.command, "data-more": refusal || whyNot(store),
    onclick: (event) => {
      event.stopPropagation();
      onclick(event);
    },
    onkeydown: (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      if (!event.repeat) onclick(event);
    },
  },
  h("g", null, rect(target, { class: "target" })),
  circle(0, 0, 11.5),
  path("M0 -5.6v5.2M-3 -3.8a5 5 0 1 0 6 0"));
}
