// Shows the learner's shop name on the demo shop's pages. The lab doesn't know the name, so its checks and its
// prepared copies are the same for everyone.

/** The title and the header of a shop without a SHOP_NAME (simulation/containers/apps/shop/pages.py). */
const DEFAULT_SIGN = /(<title>|<header><b>)(?:Shop|가게)(?=<\/title><style>:root|<\/b><span class="version">)/g;

let escapedName = "";

export function setShopName(name: string): void {
  escapedName = name.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}

export function withShopName<Page extends { content?: { is_html: boolean; text: string } | null }>(
  page: Page | null,
): Page | null {
  if (!escapedName || !page?.content?.is_html) return page;
  return {
    ...page,
    content: { ...page.content, text: page.content.text.replace(DEFAULT_SIGN, (_, tag: string) => tag + escapedName) },
  };
}
