// Indents a new line of YAML. The parser can't, because a manifest is rarely valid while someone types it.

import { indentService } from "@codemirror/language";

const STEP = 2;
const LINE = /^( *)((?:- +)*)(.*)$/;

export const indentFromLineAbove = indentService.of(({ state, simulatedBreak }, position) => {
  if (simulatedBreak === null) return undefined;
  const { from, text } = state.doc.lineAt(position);
  const [, spaces, dashes, body] = LINE.exec(text.slice(0, position - from))!;
  if (!dashes && !body) return LINE.exec(text)![1].length;
  const code = body.replace(/(^|\s)#.*/, "").trimEnd();
  // An item's other fields line up with its first one. After a plain value, the next item follows.
  const depth = spaces.length + (/:( |$)/.test(code) ? dashes.length : 0);
  return /:( +[|>][+-]?)?$/.test(code) ? depth + STEP : depth;
});
