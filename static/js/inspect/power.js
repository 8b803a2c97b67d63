// A machine's power button and power state.

import { h } from "preact";
import { t } from "../words.js";
import { act } from "../panels/act.js";

const POWER_SIGN = h("svg", { width: 14, height: 14, viewBox: "0 0 14 14", "aria-hidden": true },
  h("path", { d: "M7 1.4v5.2M4 3.2a5 5 0 1 0 6 0", fill: "none", stroke: "currentColor", "stroke-width": 1.6, "stroke-linecap": "round" }));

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

export function powerWord(machine) {
  if (machine.power === "booting") return t("starting");
  if (machine.power === "off") return t("off");
  return machine.cut ? t("cut off") : t("on");
}

export function power(store, actions, name, machine, bare) {
  return act(store, actions, { ...powerAction(name, machine), bare, icon: bare ? POWER_SIGN : undefined });
}
