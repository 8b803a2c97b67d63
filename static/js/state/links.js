// The faults on the cables between machines.

export const EVERYTHING = "*";

export const cableKey = (a, b) => [a, b].sort().join("|");

/** Return what was done to the cable between two machines, whatever it was; null if nothing. */
export function linkOf(state, a, b) {
  const links = state.table("link");
  return links[`${a}|${b}`] ?? links[`${b}|${a}`] ?? null;
}

/** Return what was done to all that leads to a machine. */
export const networkOf = (state, name) => linkOf(state, EVERYTHING, name);

/** Tell whether nothing at all goes between two machines. */
export function cutBetween(state, a, b) {
  return [linkOf(state, a, b), networkOf(state, a), networkOf(state, b)]
    .some((link) => link?.cut && !link.one_way);
}
