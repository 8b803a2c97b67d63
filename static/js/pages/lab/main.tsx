// The free lab, and the way into and out of Present.

import { signal } from "@preact/signals";
import { flush } from "../../core/draw.ts";
import { Lab } from "../../core/lab-client.ts";
import { setFullScreen } from "../../core/screen.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { Button } from "../../ui/button.tsx";
import { startCopyButtons } from "../../ui/clipboard.ts";
import { lazy } from "../../ui/lazy.tsx";
import { t } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import { FreeLab } from "../../workspace/lab/free-lab.tsx";
import { LabSession } from "../../workspace/lab/session.ts";
import { startPage } from "../../workspace/page.tsx";
import "./header.css";

const PresentedLab = lazy(() => import("./present/main.tsx").then((module) => module.PresentedLab));

const { dataset } = document.body;
const isProjector = dataset.view === "projector";
const query = new URLSearchParams(location.search);
const presentButton = document.getElementById("present");
const isPresenting = signal(isProjector || query.get("view") === "present");
const firstLab = dataset.lab!;

async function setPresenting(isOn: boolean): Promise<void> {
  const url = new URL(location.href);
  if (isOn) url.searchParams.set("view", "present");
  else url.searchParams.delete("view");
  history.replaceState(null, "", url);
  setFullScreen(isOn);
  // The page's forms still name the lab that it was loaded with.
  if (session.id !== firstLab) return location.reload();
  // Otherwise the page would be blank, and ignore keys, while Present loads.
  if (isOn) await PresentedLab.preload();
  isPresenting.value = isOn;
  flush();
  if (isOn) presentButton?.blur();
  else presentButton?.focus();
}

/** Present follows without loading a page, which would end full screen. */
function follow(id: string): void {
  const url = `/lab/${id}${location.search}`;
  if (!isPresenting.value) return location.replace(url);
  history.replaceState(null, "", url);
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
);
const lab: Lab = new Lab(dataset.ws!, { role: dataset.role, moved: follow });
const session: LabSession = new LabSession(firstLab, lab, query.get("picture"));
if (!isProjector && !document.getElementById("class-goal")) session.startSidePanel();
flush();
if (!isProjector) startTooltips();
startCopyButtons();
presentButton?.addEventListener("click", () => setPresenting(true));
