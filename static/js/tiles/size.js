// Whether a lab has too many workers to draw one by one. Every page needs this, but few need the rest of the tiles.

/** The lab sends a row for every pod up to this many workers. */
const DRAWN_WORKERS_MAX = 12;

const byNumber = new Intl.Collator("en", { numeric: true }).compare;

/** Return a function that remembers its result for each table. */
export function once(work) {
  const known = new WeakMap();
  return (table, ...rest) => {
    if (!known.has(table)) known.set(table, work(table, ...rest));
    return known.get(table);
  };
}

/** Return the names of the workers in a table of machines, in order. */
export const workersOf = once((machines) => Object.keys(machines).filter((name) => machines[name].role === "worker").sort(byNumber));

/** Return whether there are more workers than the diagram can draw. */
export const isMany = (state) => workersOf(state.table("machine")).length > DRAWN_WORKERS_MAX;
