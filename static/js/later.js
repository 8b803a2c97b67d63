// Modules that few labs need, fetched when one does.

const AGAIN_MS = 2_000;

/**
 * Return a function that gives what a module exports, or null until it has come.
 * @param {() => Promise<object>} load
 * @param {() => void} whenHere called when there is more to draw
 */
export function later(load, whenHere) {
  let found = null;
  let isAsked = false;
  return () => {
    if (!isAsked) {
      isAsked = true;
      load().then((module) => (found = module), () => {
        reloadIfOutdated();
        setTimeout(() => (isAsked = false), AGAIN_MS);
      }).finally(whenHere);
    }
    return found;
  };
}

/** After an update, the server no longer has the bundles that an open page asks for. */
async function reloadIfOutdated() {
  const response = await fetch(document.querySelector("script[type=module][src*='/vendor/']").src, { method: "HEAD", cache: "no-store" }).catch(() => null);
  if (response?.status === 404) location.reload();
}
