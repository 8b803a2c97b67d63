import assert from "node:assert/strict";
import { test } from "node:test";

import { h } from "preact";
import { firstUsesOnly, withoutTerms } from "../../static/js/workspace/text/underlines.ts";

const term = (name) => h("span", { class: "term", "data-term": name, tabindex: 0 }, name);
const paragraph = (...children) => h("p", null, children);
const isUnderlined = ({ props }) => "data-term" in props;

test("a term is underlined only at its first use", () => {
  const terms = ["pod", "node", "pod"].map(term);

  firstUsesOnly([paragraph("A ", [terms[0]]), null, paragraph(terms[1], terms[2])]);

  assert.deepEqual(terms.map(isUnderlined), [true, true, false]);
  assert.deepEqual(terms[2].props, { class: "", children: "pod" });
});

test("a term in a verdict doesn't count as the first use", () => {
  const terms = ["pod", "pod"].map(term);

  firstUsesOnly([withoutTerms(paragraph(terms[0])), paragraph(terms[1])]);

  assert.deepEqual(terms.map(isUnderlined), [false, true]);
});
