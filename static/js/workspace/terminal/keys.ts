// Readline's shortcuts. Every other key is left to the browser's text field.

import { keyName } from "../../core/keys.ts";

export interface Key {
  name?: string;
  text?: string;
}

type KeyPress = Pick<KeyboardEvent, "key" | "code" | "ctrlKey" | "altKey" | "metaKey" | "shiftKey">;
type Names = Record<string, string | undefined>;

const PLAIN: Names = {
  Enter: "enter",
  Tab: "complete",
  Escape: "escape",
  ArrowUp: "earlier",
  ArrowDown: "later",
  Home: "home",
  End: "end",
};
const IN_SEARCH: Names = { ...PLAIN, Backspace: "backspace", ArrowLeft: "left", ArrowRight: "right" };
const BY_WORD: Names = {
  ArrowLeft: "word-left",
  ArrowRight: "word-right",
  Backspace: "cut-word-left",
  Delete: "cut-word-right",
};
const WITH_ALT: Names = { ...BY_WORD, b: "word-left", f: "word-right", d: "cut-word-right", ".": "last-argument" };
const WITH_CONTROL: Names = {
  ...BY_WORD,
  a: "home",
  b: "left",
  c: "interrupt",
  d: "delete",
  e: "end",
  f: "right",
  g: "abort",
  h: "backspace",
  k: "cut-right",
  l: "clear",
  n: "later",
  p: "earlier",
  r: "search",
  u: "cut-left",
  w: "cut-argument",
  y: "bring-back",
};

/** Return the name of a key's shortcut, if it has one. */
export function shortcutOf(
  { key, code, ctrlKey, altKey, metaKey, shiftKey }: KeyPress,
  isSearching = false,
): string | undefined {
  // Windows reports AltGr as Ctrl+Alt.
  if (metaKey || shiftKey || (ctrlKey && altKey)) return undefined;
  if (!ctrlKey && !altKey) return (isSearching ? IN_SEARCH : PLAIN)[key];
  return (ctrlKey ? WITH_CONTROL : WITH_ALT)[keyName({ key, code })];
}
