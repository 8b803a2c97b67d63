// Finds and changes lines in the block-style YAML that the lab prints.

const FIELD = /^([ -]*)([^\s:]+):(?: (.*))?$/;
const LAST_APPLIED = /^( +kubectl\.kubernetes\.io\/last-applied-configuration: \|\n +)(\{.*\})$/m;
/** What the editor shows in place of the last-applied annotation's value. */
export const FOLDED = "{…}";

/** Return the text with the annotation's value folded, and that value. No line changes its number. */
export function fold(text) {
  return { text: text.replace(LAST_APPLIED, `$1${FOLDED}`), value: LAST_APPLIED.exec(text)?.[2] ?? "" };
}

/** Put the annotation's value back. */
export const unfold = (text, value) => (value ? text.replace(FOLDED, () => value) : text);

/** List the fields. `items` are the list items that a field is in, each with its `name` if it has one. */
function fieldsOf(text) {
  const fields = [];
  let parents = [];
  for (const [i, row] of text.split("\n").entries()) {
    const [, indent, key, value = ""] = FIELD.exec(row) ?? [];
    if (!key) continue;
    const sibling = parents.find((each) => each.depth === indent.length);
    parents = parents.filter((each) => each.depth < indent.length);
    const item = indent.includes("-") ? {} : sibling?.item;
    if (item && key === "name") item.name = value;
    parents.push({ depth: indent.length, key, item });
    fields.push({
      line: i + 1, column: row.length - value.length + 1, value,
      path: parents.map((each) => `.${each.key}`).join(""), items: parents.map((each) => each.item),
    });
  }
  return fields;
}

/**
 * Return the line and column of a field's value, or of its closest parent if the field isn't set.
 * @param {string} field the end of its path, such as "limits.memory"
 * @param {string} hint its value or its container's name, to choose among several
 */
export function findField(text, field, hint = "") {
  const fields = fieldsOf(text).filter((each) => !each.path.startsWith(".metadata"));
  for (const keys = field.split("."); keys.length; keys.pop()) {
    const found = fields.filter((each) => each.path.endsWith(`.${keys.join(".")}`));
    const best = found.find((each) => each.value === hint || each.items.some((item) => item?.name === hint)) ?? found[0];
    if (best) return { line: best.line, column: best.column };
  }
  return null;
}

/** Add a rule at the top of a NetworkPolicy's `ingress` list. Return the new text and the rule's line numbers. */
export function addIngressRule(text, rule) {
  const rows = text.split("\n");
  const added = rule.trimEnd().split("\n").map((row) => `  ${row}`);
  const list = rows.findIndex((row, i) => i > rows.indexOf("spec:") && /^ {2}ingress:/.test(row));
  const at = list < 0 ? rows.indexOf("spec:") + 1 : list;
  rows.splice(at, list < 0 ? 0 : 1, "  ingress:", ...added);
  return { text: rows.join("\n"), lines: added.map((_, i) => at + 2 + i) };
}
