// The inspector's buttons. One that changes the lab has its command in its tooltip.

import type { ButtonHTMLAttributes, ComponentChildren, VNode } from "preact";
import { type Action, powerAction, press, whyNot } from "../../cluster/action.ts";
import { Outcome } from "../../cluster/outcome.tsx";
import { PowerButton } from "../../cluster/power-button.tsx";
import { KUBECTL_VERBS } from "../../core/commands.ts";
import type { MachineRow } from "../../core/rows.ts";
import { quote } from "../../state/commands.js";
import { networkOf } from "../../state/links.js";
import { t } from "../../words.js";
import styles from "./buttons.module.css";
import { useInspector } from "./context.ts";
import { Hint } from "./parts.tsx";

export const Buttons = ({ children }: { children: ComponentChildren }): VNode => (
  <div class={styles.buttons}>{children}</div>
);

/** One that `changesLab` is disabled for viewers, and hidden while a lesson forbids changes. */
export function PanelButton({
  changesLab,
  danger,
  ...props
}: ButtonHTMLAttributes<HTMLButtonElement> & { changesLab?: boolean; danger?: boolean }): VNode | null {
  const { store } = useInspector();
  if (changesLab && store.isLocked) return null;
  const forbidden = changesLab && !store.mayCommand && { disabled: true, title: whyNot(store) };
  return <button type="button" {...props} {...forbidden} class={styles.button} data-danger={danger || undefined} />;
}

interface Props extends Omit<Action, "place"> {
  label: string;
  command: string;
  /** Buttons that replace each other share a place, so that a double click can't press both. By default, it's the command. */
  place?: string;
  aria?: string;
  term?: string;
  danger?: boolean;
  type?: "button" | "submit";
}

export function ActionButton({
  label,
  command,
  place = command,
  aria,
  term,
  danger,
  type = "button",
  ...action
}: Props): VNode | null {
  const { store, actions } = useInspector();
  if (store.isTerminalOnly && KUBECTL_VERBS.includes(action.body.do)) return null;
  const { asked, waiting, onclick } = press(store, actions, { ...action, place });
  const delay =
    waiting && (store.connection !== "open" ? t("waiting to reconnect") : asked?.isHeld && t("waiting to save"));
  return (
    <>
      <PanelButton
        changesLab
        type={type}
        danger={danger}
        aria-label={aria}
        aria-disabled={action.disabled || undefined}
        aria-busy={waiting || asked?.state === "waiting"}
        title={term ? undefined : command}
        data-term={term}
        data-command={command}
        data-do={action.body.do}
        onClick={(event) => event.detail < 2 && onclick(event)}
      >
        {delay || label}
      </PanelButton>
      <Outcome store={store} place={place} />
    </>
  );
}

/** Return the props of a button that runs kubectl or docker. */
export const cli = (...argv: string[]): Pick<Props, "command" | "body"> => ({
  command: argv.map(quote).join(" "),
  body: { do: "kubectl", argv, files: {} },
});

/** Runs a line in the terminal. */
export function RunButton({ label, line, changesLab }: { label: string; line: string; changesLab?: boolean }): VNode {
  const { actions } = useInspector();
  return (
    <PanelButton changesLab={changesLab} title={line} onClick={() => actions.run(line, changesLab)}>
      {label}
    </PanelButton>
  );
}

export function CommandLine({ line }: { line: string }): VNode {
  const { actions } = useInspector();
  return (
    <button type="button" class={styles.command} title={t("Run in the terminal")} onClick={() => actions.run(line)}>
      <code>{line}</code>
    </button>
  );
}

/** Explains why kubectl hasn't finished. */
export function PausedHint(): VNode | null {
  const { store } = useInspector();
  const isHeld = !store.isPlaying && [...store.commands.all.values()].some(({ state }) => state === "waiting");
  return isHeld ? <Hint>{t("The command will finish when you unpause the lab.")}</Hint> : null;
}

export function Power({ name, machine }: { name: string; machine: MachineRow }): VNode {
  const { store, actions } = useInspector();
  const action = powerAction(name, machine);
  const { waiting, onclick } = press(store, actions, action);
  return (
    <fieldset class={styles.power} disabled={!store.mayCommand}>
      <PowerButton
        name={name}
        power={machine.power}
        isWaiting={waiting}
        isDisabled={action.disabled}
        note={whyNot(store)}
        onPress={onclick}
      />
      <Outcome store={store} place={action.place} />
    </fieldset>
  );
}

export function NetworkButton({ name, machine }: { name: string; machine: MachineRow }): VNode {
  const { store } = useInspector();
  const isCut = machine.cut || Boolean(networkOf(store, name));
  const verb = isCut ? "heal" : "cut";
  return (
    <ActionButton
      place={`network ${name}`}
      danger={!isCut}
      term={verb}
      disabled={machine.power !== "on" && !isCut}
      label={isCut ? t("Restore the network") : t("Cut the network")}
      command={`${verb} ${name}`}
      body={{ do: verb, a: name, b: "" }}
    />
  );
}
