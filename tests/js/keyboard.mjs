import { shortcutOf } from "../../static/js/workspace/terminal/keys.ts";

/** Return the terminal's keys for a text such as "get<C-r><ArrowLeft>", where C is Ctrl and A is Alt. */
export function keysOf(typing) {
  return [...typing.matchAll(/<(?:([CA])-)?([\w.]+)>|[^<]+/g)].map(([text, modifier, key]) => (
    key ? { name: shortcutOf({ key, ctrlKey: modifier === "C", altKey: modifier === "A" }, true) } : { text }
  ));
}
