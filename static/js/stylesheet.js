// Loads the stylesheets of modules that are loaded on demand.

const loads = new Map();

/** Return the URL of a stylesheet in static/css. */
export const stylesheetUrl = (name) => new URL(`../css/${name}.css`, import.meta.url);

/** Resolve once a stylesheet has loaded, or failed to. */
export function loadStylesheet(name) {
  if (!loads.has(name)) {
    loads.set(name, new Promise((resolve) => {
      document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href: stylesheetUrl(name), onload: resolve, onerror: resolve }));
    }));
  }
  return loads.get(name);
}
