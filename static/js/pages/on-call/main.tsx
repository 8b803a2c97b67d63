// The page of an alert in On call, from the first look to the review.

import { effect, signal, untracked } from "@preact/signals";
import type { VNode } from "preact";
import { pageData } from "../../core/lab.ts";
import { setFullScreen } from "../../core/screen.ts";
import { say } from "../../ui/notice.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { t } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import { Waiting } from "../../workspace/lab/areas.tsx";
import { startPage } from "../../workspace/page.tsx";
import { Workspace } from "../../workspace/workspace.tsx";
import { Desk } from "./desk.ts";
import { showExamBar } from "./exam-bar.tsx";
import { Investigation } from "./investigation.ts";
import { Monitor } from "./monitor.ts";
import styles from "./on-call.module.css";
import { ReviewScreen } from "./review.tsx";
import type { Page } from "./types.ts";
import { Working } from "./working.tsx";

const { url, share_url: shareUrl = "", exam, alert, limits, state, lines, slow_ms: slowMs } = pageData<Page>("on-call");
const investigation = new Investigation(url, state);
const desk = signal<Desk>();
let monitor: Monitor | undefined;
const isProjected = signal(false);

function Screen(): VNode {
  const { phase, review, routes, opened_at: openedAt } = investigation.state;
  if (routes) monitor ??= new Monitor(url, routes, openedAt, slowMs);
  const shared = { alert, monitor: monitor!, isProjected: isProjected.value };
  if (review)
    return (
      <ReviewScreen
        shareUrl={shareUrl}
        investigation={investigation}
        review={review}
        lab={desk.value?.lab}
        {...shared}
      />
    );
  if (phase === "open" && desk.value) return <Working desk={desk.value} {...shared} />;
  const text = {
    preparing: t("Preparing your cluster…"),
    answered: t("Preparing your review…"),
    held: `${t("Your answer is saved.")} ${t("Your review opens when your instructor reveals the cause.")}`,
    review: "",
    submitted: t("Your answer is saved."),
    failed: t("This alert couldn’t be prepared."),
    open: t("This alert’s lab has expired."),
  }[phase];
  const wayOut = ["failed", "open"].includes(phase) && shareUrl && <a href="/on-call">{t("Take a new alert")}</a>;
  const content = (
    <Waiting>
      {text} {wayOut}
    </Waiting>
  );
  return <Workspace picture={{ bar: null, content }} />;
}

effect(() => {
  if (investigation.state.lab) untracked(() => (desk.value ??= new Desk(investigation, alert, lines, limits)));
});
startPage(
  () => desk.value?.lab,
  () => (
    <>
      {desk.value && <Banner lab={desk.value.lab} />}
      {isProjected.value && shareUrl && !alert.night && (
        <p class={styles.address}>{t("Try the same alert: {address}", { address: shareUrl })}</p>
      )}
      <Screen />
    </>
  ),
  () => investigation.pending.length > 0 || investigation.isWaiting,
);
startTooltips();
if (exam) showExamBar(exam);
effect(() => void (investigation.state.results_url && location.replace(investigation.state.results_url)));

document.getElementById("share-alert")?.addEventListener("click", async () => {
  const isCopied = await navigator.clipboard?.writeText(shareUrl).then(
    () => true,
    () => false,
  );
  const text = t("Everyone who opens this link gets the same cause.");
  if (isCopied) say(`${t("Copied")}. ${text}`);
  else prompt(text, shareUrl);
});
document.getElementById("present")?.addEventListener("click", ({ currentTarget }) => {
  const isOn = (isProjected.value = !isProjected.value);
  (currentTarget as HTMLElement).ariaPressed = String(isOn);
  document.body.toggleAttribute("data-large-text", isOn);
  setFullScreen(isOn);
});
