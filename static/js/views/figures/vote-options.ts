// The stage's options about the vote draw its close-up.

import { LAYERS } from "../stage/view.ts";

const ABOUT_VOTE = ["count", "votes", "buildings", "sites", "sizes"];
/** A stage that has no other layers would only repeat the close-up. */
const REPEATED = ["control-plane", "members", "leaders", "election", "deployments", "small"];
const OPTIONS: readonly string[] = [...LAYERS, "small", "paths"];

export function separateVote(figure: string[]): string[][] {
  const [name, ...words] = figure;
  if (!["stage", "control-plane"].includes(name) || !words.some((word) => ABOUT_VOTE.includes(word))) return [figure];
  const rest = words.filter((word) => !ABOUT_VOTE.includes(word));
  const options = words.filter((word) => ABOUT_VOTE.includes(word) && word !== "count");
  const vote = ["vote", ...options, ...rest.filter((word) => !OPTIONS.includes(word))];
  return rest.some((word) => OPTIONS.includes(word) && !REPEATED.includes(word)) ? [vote, [name, ...rest]] : [vote];
}
