// The screen of an open alert: the covered picture, the terminal and its tabs, and the status.

import type { VNode } from "preact";
import { sentence } from "../../cluster/sentence.tsx";
import { phone } from "../../core/screen.ts";
import { Live } from "../../core/signals.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { ClusterPicture } from "../../views/cluster-picture.tsx";
import { cover } from "../../views/stage/covered/cover.tsx";
import { stopwatch, t } from "../../words.js";
import { Waiting } from "../../workspace/lab/areas.tsx";
import { type ToolArea, Workspace } from "../../workspace/workspace.tsx";
import { sinceAlert } from "./clock.ts";
import type { Desk } from "./desk.ts";
import { actionsOf, nameOf } from "./object-lines.ts";
import styles from "./on-call.module.css";
import { Builder, Changes, Hints, Question } from "./panels.tsx";
import { linesAbout } from "./pieces.ts";
import type { Alert } from "./types.ts";

interface Props {
  desk: Desk;
  alert: Alert;
}

export function Working({ desk, alert, isProjected }: Props & { isProjected: boolean }): VNode {
  const { lab, investigation } = desk;
  const stage = {
    covered: cover(investigation.state.hints.taken ? "all" : desk.shown, (line) => desk.run(line)),
    watchedRoutes: alert.routes,
    hasCaption: false,
    select: (kind: string | null, key = "") =>
      kind === "Users"
        ? desk.run(...alert.routes.map((route) => `curl -m 5 -i ${route}`))
        : desk.select(kind ? { kind, key } : null),
  };
  const content = (
    <>
      <Headline desk={desk} alert={alert} />
      <div data-fills>
        <ClusterPicture
          lab={lab}
          actions={null}
          view="nodes"
          explains={false}
          isProjected={isProjected}
          stage={stage}
        />
      </div>
    </>
  );
  return (
    <Workspace
      tools={toolsOf({ desk, alert })}
      picture={{
        bar: null,
        content: lab.store.loaded ? content : <Waiting>{t("Preparing your cluster…")}</Waiting>,
        footer: lab.store.loaded && <Footer desk={desk} />,
      }}
    />
  );
}

function toolsOf({ desk, alert }: Props): ToolArea {
  const { tools } = desk.session;
  const { shown } = tools;
  const { hints } = desk.investigation.state;
  const area = tools.area([
    { id: "builder", label: t("Tap to build"), content: shown === "builder" && <Builder desk={desk} alert={alert} /> },
    { id: "changes", label: t("Recent changes"), content: <Changes state={desk.investigation.state} /> },
    { id: "hints", label: t("Hints"), content: <Hints desk={desk} />, isUnlisted: true },
    {
      id: "question",
      label: t("Explain it"),
      content: shown === "question" && <Question desk={desk} alert={alert} />,
      isUnlisted: true,
    },
  ]);
  const [terminal, editor, ...others] = area.panels;
  const content = (
    <>
      <ObjectActions desk={desk} alert={alert} />
      {desk.status === "firing" && hints.clues.length > 0 && (
        <ul id="clues" class={styles.clues} aria-label={t("Clue")}>
          {hints.clues.map((clue) => (
            <li key={clue}>
              <samp>
                <mark>{clue}</mark>
              </samp>
            </li>
          ))}
        </ul>
      )}
      {terminal.content}
    </>
  );
  return {
    ...area,
    buttons: phone.matches && shown && (
      <IconButton
        icon="expand"
        label={t("Expand")}
        aria-pressed={area.isExpanded}
        onClick={() => area.onExpand(!area.isExpanded)}
      />
    ),
    panels: [{ ...terminal, content }, { ...editor, isUnlisted: shown !== "editor" && phone.matches }, ...others],
    onShow(id, isPointer) {
      if (id === "builder" && !desk.picked.length) desk.subject = "";
      area.onShow(id, isPointer);
    },
  };
}

/** The goal, and then what a fast-forwarded copy of the lab says about the learner's last change. */
function Headline({ desk, alert }: Props): VNode {
  const { investigation, status } = desk;
  const { can_undo: hasChanged, recovers_at: recoversAt } = investigation.state;
  const wait = status === "restored" ? recoversAt - desk.lab.store.now() : 0;
  const invitation = desk.hasLines ? "" : t("Select a part, or type in the terminal.");
  const [headline, detail] = {
    firing: [alert.goal, hasChanged ? t("Your changes so far won’t end the alert.") : invitation],
    checking: [alert.goal, t("Checking your change…")],
    unchecked: [alert.goal, t("Your last change couldn’t be checked.")],
    restored:
      wait > 0
        ? [t("This will end the alert."), t("The cluster is still recovering, but you needn’t wait.")]
        : [t("The alert is over."), t("Is anything else left to fix?")],
  }[status];
  return (
    <div id="alert" class={styles.headline} data-level={status !== "restored" ? "bad" : wait > 0 ? "warn" : "ok"}>
      <p data-announce>
        <b>{sentence(headline)}</b> <span>{detail}</span>
      </p>
      {wait > 0 && <time aria-hidden="true">{stopwatch(wait)}</time>}
      {status === "unchecked" && <Button onClick={() => investigation.act("check")}>{t("Check again")}</Button>}
    </div>
  );
}

function ObjectActions({ desk, alert }: Props): VNode | null {
  const { selection } = desk.lab.store;
  if (!selection || (selection.kind === "Pod" && !desk.lab.store.table("pod")[selection.key])) return null;
  const name = nameOf(selection);
  return (
    <div id="object-actions" class={styles.actions} role="group" aria-label={name}>
      <b>{name}</b>
      {actionsOf(selection, desk.isKnownToRun(name)).map(([label, line]) => (
        <Button key={label} title={line} onClick={() => desk.run(line)}>
          {label}
        </Button>
      ))}
      {linesAbout(alert.commands, name).length > 0 && <Button onClick={() => desk.build(name)}>{t("More…")}</Button>}
    </div>
  );
}

function Footer({ desk }: { desk: Desk }): VNode {
  const { investigation, session, lab } = desk;
  const { state } = investigation;
  const opens = (id: string) => ({
    "data-opens": id,
    "aria-expanded": session.panel === id,
    onClick: () => session.tools.show(session.panel === id ? "terminal" : id),
  });
  return (
    <section id="controls" class={styles.footer} aria-label={t("On call")}>
      <span class={styles.clock} title={t("Time since the alert")}>
        <Live draw={() => sinceAlert(lab.store.now() + state.rewound, state.opened_at)} />
      </span>
      {state.can_undo && <Button onClick={() => desk.undo()}>{t("Undo")}</Button>}
      <Button {...opens("hints")}>{t("Hint")}</Button>
      {!session.panel && <Button {...opens("terminal")}>{t("Terminal")}</Button>}
      {desk.status === "restored" && (
        <Button look="filled" data-announce {...opens("question")}>
          {t("Explain it")}
        </Button>
      )}
    </section>
  );
}
