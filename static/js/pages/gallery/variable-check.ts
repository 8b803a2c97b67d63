// Finds style variables that resolve to nothing where they're used. Browsers drop such a declaration without an error.

/** A `var()` with no fallback, or with only other variables as its fallbacks. */
const REFERENCE = /(?:var\(\s*--[\w-]+\s*,\s*)*var\(\s*--[\w-]+\s*\)/g;
const PSEUDO_ELEMENT = /::[\w-]+(\([^)]*\))?/g;
/** Names that are built at run time end up in these attributes. */
const ATTRIBUTES = ["style", "fill", "stroke"];

/** A rule's reference to variables. One of the names needs a value. */
interface Use {
  selector: string;
  media: string[];
  names: string[];
}

const usesBySheet = new WeakMap<CSSStyleSheet, Use[]>();

export function findEmptyVariables(): string[] {
  const root = getComputedStyle(document.documentElement);
  const problems = new Set<string>();
  const check = (element: Element, names: string[], pseudoElements: string[] = []) => {
    if (![null, ...pseudoElements].some((each) => hasValue(getComputedStyle(element, each), names)))
      problems.add(
        `empty style variable: ${names.join(", ")} on ${[element.localName, ...element.classList].join(".")}`,
      );
  };
  for (const sheet of document.styleSheets) {
    if (!usesBySheet.has(sheet)) usesBySheet.set(sheet, collectUses(sheet.cssRules));
    for (const { selector, media, names } of usesBySheet.get(sheet)!) {
      // Nearly all variables are tokens, which every element inherits.
      if (hasValue(root, names) || !media.every((query) => matchMedia(query).matches)) continue;
      for (const element of document.querySelectorAll(selector.replace(PSEUDO_ELEMENT, ":is(*)")))
        check(element, names, selector.match(PSEUDO_ELEMENT) ?? []);
    }
  }
  for (const attribute of ATTRIBUTES)
    for (const element of document.querySelectorAll(`[${attribute}*="var("]`))
      for (const names of parseReferences(element.getAttribute(attribute)!)) check(element, names);
  return [...problems];
}

const hasValue = (style: CSSStyleDeclaration, names: string[]): boolean =>
  names.some((name) => style.getPropertyValue(name));

const parseReferences = (css: string): string[][] =>
  [...new Set(css.match(REFERENCE))].map((reference) => reference.match(/--[\w-]+/g)!);

function collectUses(rules: CSSRuleList, parent = "", outerMedia: string[] = []): Use[] {
  return [...rules].flatMap((rule) => {
    const selector = rule instanceof CSSStyleRule ? rule.selectorText.replaceAll("&", `:is(${parent})`) : parent;
    const media = rule instanceof CSSMediaRule ? [...outerMedia, rule.conditionText] : outerMedia;
    const { style, cssRules } = rule as Partial<CSSStyleRule>;
    return [
      ...(selector && style ? parseReferences(style.cssText) : []).map((names) => ({ selector, media, names })),
      ...(cssRules ? collectUses(cssRules, selector, media) : []),
    ];
  });
}
