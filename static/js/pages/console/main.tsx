// The instructor's console: the projector's picture with its levers, the next cue and the notes.

import { computed } from "@preact/signals";
import { secretOf } from "../../classroom/room.ts";
import { pageData } from "../../core/lab.ts";
import { exchange } from "../../core/requests.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { startPage } from "../../workspace/page.tsx";
import { ConsolePage } from "./console-page.tsx";
import { Desk } from "./desk.ts";

const desk = new Desk(pageData("class"));
const { room, data } = desk;

computed(() => desk.title).subscribe((title) => (document.title = `${title} · ClusterLab`));
computed(() => room.state.ended).subscribe((hasEnded) => hasEnded && location.replace(`/class/${data.id}/results`));
// An ended rehearsal is deleted, so its console must not be requested again on the way out.
computed(() => secretOf(room.state.lab)).subscribe(
  (secret) => !room.state.ended && secret !== secretOf(data.state.lab) && location.reload(),
);
// An instructor who was signed out gets the sign-in page, and one whose role has changed gets that role's console.
computed(() => room.connection === "gone" && !room.state.ended).subscribe((isGone) => {
  if (isGone)
    exchange(location.href, { method: "HEAD" }).then(
      (response) => response.ok && location.replace(response.url),
      () => {},
    );
});

addEventListener(
  "keydown",
  ({ key }) => {
    if (key !== "Escape" || desk.dialog) return;
    if (room.mirror.why) desk.shared?.report({ why: "" });
    if (room.mirror.overlay?.name === "test") desk.shared?.report({ overlay: null });
  },
  true,
);

startPage(
  () => desk.lab ?? undefined,
  () => <ConsolePage desk={desk} />,
);
startTooltips();
