// Connects the bookmarks on the timeline of the console's lab (pages/presenter/bookmarks.tsx) to the class's socket.

import type { Room } from "./room.js";

export function relayBookmarks(frame: HTMLIFrameElement, room: Room): void {
  let told = "";

  function tellLab(): void {
    const bookmarks = room.state.moments;
    if (told === JSON.stringify(bookmarks)) return;
    told = JSON.stringify(bookmarks);
    frame.contentWindow?.postMessage({ bookmarks }, location.origin);
  }

  addEventListener("message", ({ origin, data }) => {
    if (origin !== location.origin) return;
    for (const action of ["bookmark", "revisit"]) {
      if (data?.[action] && !room.isAsked(action)) room.act(action, data[action]);
    }
  });
  frame.addEventListener("load", () => {
    told = "";
    tellLab();
  });
  room.listeners.add(tellLab);
}
