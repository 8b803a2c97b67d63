// Light or dark before the first paint, and the button that changes it.
// It is no module, for those come later, so that it guards its storage itself: blocked cookies make it throw.
(() => {
  const root = document.documentElement;
  const asked = new URLSearchParams(location.search);
  const stored = (() => {
    try {
      return localStorage.getItem("clusterlab.theme");
    } catch {
      return null;
    }
  })();
  const light = matchMedia("(prefers-color-scheme: light)");
  const system = () => (light.matches ? "light" : "dark");
  // The projector of a lab is light; that of a class follows the system, whatever its address says.
  const isStage = asked.get("view") === "stage" && !location.pathname.startsWith("/class/");
  let chosen = asked.get("theme") || (isStage ? "light" : stored);
  root.dataset.theme = chosen || system();
  addEventListener("DOMContentLoaded", () => {
    const button = document.getElementById("theme");
    if (!button) return;
    const show = () => button.setAttribute("aria-pressed", String(root.dataset.theme === "light"));
    show();
    light.addEventListener("change", () => {
      root.dataset.theme = chosen || system();
      show();
    });
    button.addEventListener("click", () => {
      root.dataset.theme = root.dataset.theme === "light" ? "dark" : "light";
      // Who chooses what their system has follows it again.
      chosen = root.dataset.theme === system() ? null : root.dataset.theme;
      try {
        if (chosen) localStorage.setItem("clusterlab.theme", chosen);
        else localStorage.removeItem("clusterlab.theme");
      } catch {
        // A private window: the choice lasts as long as the page.
      }
      show();
    });
  });
})();

// An old browser can't load the modules, so the warning has to come from this classic script.
addEventListener("DOMContentLoaded", () => {
  const hasImportMaps = HTMLScriptElement.supports && HTMLScriptElement.supports("importmap");
  const isSupported = hasImportMaps && Intl.Segmenter && CSS.supports("color", "color-mix(in srgb, red, blue)")
    && CSS.supports("grid-template-rows", "subgrid");
  const warning = document.getElementById("old-browser");
  if (warning) warning.hidden = Boolean(isSupported);
});
