// Closes a `details[data-menu]` on Escape or a click elsewhere. Some menus come from the server's HTML.

export function closeMenusOnLeave(): void {
  const openMenus = () => document.querySelectorAll<HTMLDetailsElement>("details[data-menu][open]");
  document.addEventListener("pointerdown", ({ target }) => {
    for (const menu of openMenus()) menu.open = menu.contains(target as Node);
  });
  document.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    for (const menu of openMenus()) {
      event.stopPropagation();
      menu.open = false;
      menu.querySelector("summary")!.focus();
    }
  }, true);
}
