// Thins out the underlined glossary terms of a screen. These functions edit virtual nodes before they're rendered.

/** Underline each term only where it first appears. */
export function firstUsesOnly(content) {
  const seen = new Set();
  return keepTerms(content, (term) => !seen.has(term) && seen.add(term));
}

/** Underline no terms. */
export const withoutTerms = (content) => keepTerms(content, () => false);

function keepTerms(content, keeps) {
  for (const node of [content].flat(Infinity).filter((each) => each?.props)) {
    const { class: classes, "data-term": term, children } = node.props;
    if (term && classes?.startsWith("term") && !keeps(term)) node.props = { class: classes.slice("term".length), children };
    keepTerms(children, keeps);
  }
  return content;
}
