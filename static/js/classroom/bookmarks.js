// Bookmarks of the shared lab: adding one, listing them and returning to one.

import { h } from "preact";
import { language, t } from "../words.js";

const timeOfDay = new Intl.DateTimeFormat(language, { timeStyle: "short" });

/**
 * Bookmark the shared lab as it is now.
 * @returns {Promise<boolean>} whether the bookmark was added
 */
export async function addBookmark(page, name) {
  const isDone = await page.room.act("bookmark", { name });
  if (isDone) page.notify(t("Bookmark added."));
  return isDone;
}

/** Draw the bookmarks, newest first. */
export function bookmarkList(page) {
  const { room } = page;
  const { moments } = room.state;
  if (!moments.length) return h("p", { class: "more" }, t("Bookmark the lab before you break something, and you can return to that moment later."));
  const revisit = async (moment, name) => {
    if (room.isAsked("revisit") || !(await room.act("revisit", { moment }))) return;
    page.close();
    page.notify(t("Returned to “{name}.” The lab is paused.", { name }));
  };
  return [
    h("ol", { class: "bookmarks" }, moments.map(({ id, name, at }, index) => {
      const label = name || t("Bookmark {n}", { n: index + 1 });
      return h("li", { key: id },
        h("b", { id: `bookmark-${index}` }, label), h("time", { class: "num" }, timeOfDay.format(at * 1000)),
        h("button", { type: "button", class: "small", "aria-describedby": `bookmark-${index}`, "aria-disabled": room.isAsked("revisit") ? "true" : undefined, onclick: () => revisit(id, label) }, t("Return here")));
    }).reverse()),
    h("p", { class: "more" }, t("Returning rewinds and pauses the shared lab on every screen. To keep the lab’s current state, bookmark it first.")),
  ];
}
