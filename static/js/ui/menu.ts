// Closes a `details[data-menu]` on Escape or a click elsewhere. Some menus come from the server's HTML.

/** A confirmation inside the menu closes with it. */
function close(menu: HTMLDetailsElement): void {
  for (const each of [menu, ...menu.querySelectorAll("details")]) each.open = false;
}

/** Close the menu in which a choice was made, and give the focus back to its button. */
export function closeMenu({ target }: Event): void {
  const menu = (target as Element).closest<HTMLDetailsElement>("details[data-menu]")!;
  close(menu);
  menu.querySelector("summary")!.focus();
}

export function closeMenusOnLeave(): void {
  const openMenus = () => document.querySelectorAll<HTMLDetailsElement>("details[data-menu][open]");
  document.addEventListener("pointerdown", ({ target }) => {
    for (const menu of openMenus()) if (!menu.contains(target as Node)) close(menu);
  });
  document.addEventListener(
    "keydown",
    (event) => {
      if (event.key !== "Escape") return;
      for (const menu of openMenus()) {
        event.stopPropagation();
        close(menu);
        menu.querySelector("summary")!.focus();
      }
    },
    true,
  );
}
