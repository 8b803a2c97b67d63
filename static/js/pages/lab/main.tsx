// The free lab, and the way into and out of Present.

import { effect, signal, untracked } from "@preact/signals";
import { flush } from "../../core/draw.ts";
import { Lab } from "../../core/lab-client.ts";
import { setFullScreen } from "../../core/screen.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { Button } from "../../ui/button.tsx";
import { startCopyButtons } from "../../ui/clipboard.ts";
import { lazy } from "../../ui/lazy.tsx";
import { captionOf } from "../../views/stage/caption/caption.ts";
import { t } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import { FreeLab } from "../../workspace/lab/free-lab.tsx";
import { LabSession } from "../../workspace/lab/session.ts";
import { Loop } from "../../workspace/why/loop.ts";
import { startPage } from "../../workspace/page.tsx";
import "./header.css";

const PresentedLab = lazy(() => import("./present/main.tsx").then((module) => module.PresentedLab));

const { dataset } = document.body;
const isProjector = dataset.view === "projector";
const query = new URLSearchParams(location.search);
const presentButton = document.getElementById("present");
const isPresenting = signal(isProjector || query.get("view") === "present");

async function setPresenting(isOn: boolean): Promise<void> {
  const url = new URL(location.href);
  if (isOn) url.searchParams.set("view", "present");
  else url.searchParams.delete("view");
  history.replaceState(null, "", url);
  setFullScreen(isOn);
  // Otherwise the page would be blank, and ignore keys, while Present loads.
  if (isOn) await PresentedLab.preload();
  isPresenting.value = isOn;
  flush();
  if (isOn) presentButton?.blur();
  else presentButton?.focus();
}

/** Present and the rematch follow without loading a page, which would end full screen and clear the terminal. */
function follow(id: string): void {
  if (id === session.id) return;
  const url = `/lab/${id}${location.search}`;
  if (!isPresenting.value && !session.loop?.awaited) return location.replace(url);
  history.replaceState(null, "", url);
  for (const name of ["action", "value"])
    for (const each of document.querySelectorAll(`[${name}*="/lab/${session.id}"]`))
      each.setAttribute(name, each.getAttribute(name)!.replace(session.id, id));
  session.follow(id);
}

startPage(
  () => lab,
  () => (
    <>
      <Banner
        lab={lab}
        whenGone={
          <Button type="submit" form="another">
            {t("Open a new lab")}
          </Button>
        }
      />
      {isPresenting.value ? (
        <PresentedLab
          session={session}
          hasControls={!isProjector}
          mayInvite={Boolean(presentButton?.hasAttribute("data-invites"))}
          onMove={follow}
          onExit={() => setPresenting(false)}
        />
      ) : (
        <FreeLab session={session} />
      )}
    </>
  ),
  () => Boolean(session.loop?.awaited),
);
const lab: Lab = new Lab(dataset.ws!, { role: dataset.role, moved: follow });
const session: LabSession = new LabSession(dataset.lab!, lab, query.get("picture"));
if (!isProjector) session.loop = new Loop(session, document.querySelector("[data-has-rematch]") ? follow : undefined);
if (!isProjector && !document.getElementById("class-goal")) session.startSidePanel();
flush();
if (!isProjector) startTooltips();
startCopyButtons();
// A link that ends in #why opens the story of the lab's first outage. The first frame may be a cached one from before that.
effect(() => {
  if (location.hash !== "#why" || !Object.values(lab.store.table("outage"))[0]?.end) return;
  history.replaceState(null, "", location.pathname + location.search);
  untracked(() => session.loop?.explain(captionOf(lab.store)));
});
// A review in On call links to the rematch of its fault.
effect(() => {
  if (location.hash !== "#rematch" || !Object.values(lab.store.table("outage")).at(-1)?.rematch) return;
  history.replaceState(null, "", location.pathname + location.search);
  untracked(() => session.loop?.offerFor({ about: "outage" })?.onClick());
});
// The home page and the lab's menu link to the chaos test of a lab for the visitor's own manifests.
if (location.hash === "#chaos") {
  history.replaceState(null, "", location.pathname + location.search);
  session.offerEditorTest();
}
presentButton?.addEventListener("click", () => setPresenting(true));
