// The keys of a presenter's remote, as slide programs understand them.

export const FORWARD = new Set(["PageDown", "ArrowRight", "ArrowDown", " ", "Enter"]);
export const BACK = new Set(["PageUp", "ArrowLeft", "ArrowUp"]);
/** Its button for a dark screen. */
export const BLANK = new Set(["b", "."]);
