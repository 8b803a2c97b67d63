// URLs in the pages that the lab's browser shows.

/** Return the URL that a link or form leads to. The lab explains what's wrong with one that doesn't parse. */
export function resolve(target, base, query) {
  try {
    const url = new URL(target, base);
    if (query !== null) url.search = query;
    return url.host ? url.href : `${url.protocol}//`;
  } catch {
    return target;
  }
}
