// The counts in the `control-plane` figure: votes against the quorum, the latest change, and the table of sizes.

import { h } from "preact";
import { quorumOf } from "../state/quorum.js";
import { state } from "../views/figures/parts.tsx";
import { t } from "../words.js";

/**
 * Draw one seat for each voting node, filled from the left, with a line where the quorum is reached.
 * @param {boolean} [isBallot] whether the seats name their voters, as in an election
 */
export function tally({ store, explains }, label, voters, isBallot = false) {
  const { all, quorum } = quorumOf(store);
  const params = { n: voters.length, all, quorum };
  const withQuorum = isBallot ? t("{n} of {all} votes, needs {quorum}", params) : t("{n} of {all}, needs {quorum}", params);
  return h("div", { class: `vote-count ${isBallot ? "ballot" : ""}`, key: label },
    h("span", { class: "kind" }, label),
    h("b", { class: "num" }, explains ? withQuorum : t("{n} of {all}", params)),
    h("div", { class: "seats", "aria-hidden": true }, Array.from({ length: all }, (_, seat) =>
      h("span", { class: `seat ${voters[seat] ? "taken" : ""}` },
        voters[seat] && h("span", null, isBallot ? voters[seat] : "✓"),
        explains && seat + 1 === quorum && h("i", null, !isBallot && h("small", null, t("quorum")))))));
}

export function changeCard(change, heading) {
  const status = {
    waiting: state("warn", t("Waiting for votes…")),
    accepted: state("ok", `✓ ${t("Accepted")}`),
    failed: state("bad", `✕ ${t("Failed")}`),
  }[change?.status];
  return h("div", { class: `card change ${change?.status === "failed" ? "bad" : ""}`, title: change?.error },
    h("div", { class: "spread" }, h("b", null, heading), status),
    change ? h("code", null, change.command) : h("small", null, t("No change requested")));
}

export function sizes({ store }) {
  const { all } = quorumOf(store);
  const counts = Array.from({ length: all }, (_, index) => index + 1);
  const needed = (count) => Math.floor(count / 2) + 1;
  const row = (label, value) => h("tr", null, h("th", { scope: "row" }, label),
    counts.map((count) => h("td", { class: count === all ? "current" : "" }, value(count))));
  return h("div", { class: "card" }, h("table", { class: "sizes num" }, h("tbody", null,
    row(t("Control plane nodes"), (count) => count),
    row(t("Votes needed"), needed),
    row(t("Nodes it can lose"), (count) => count - needed(count)))));
}
