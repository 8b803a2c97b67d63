// On a phone, builds a task's commands and files from pieces instead of typing them.

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { Button, IconButton } from "../../../ui/button.tsx";
import { t } from "../../../words.js";
import { report } from "../../../workspace/tools.tsx";
import type { Panel } from "../../../workspace/workspace.tsx";
import type { Player } from "../player.ts";
import styles from "./builder.module.css";
import { CommandBuilder } from "./command-builder.tsx";
import { FileBuilder } from "./file-builder.tsx";
import type { Pieces } from "./pieces.ts";

const ID = "builder";

const partsOf = ({ run }: Player): Pieces[] => run.state.pieces ?? [];

/** Return the builder's tab among the tools, if the screen has one. */
export function builderPanels(player: Player): Panel[] {
  const { challenge, dock, run: { state } } = player;
  const isOffered = challenge ? challenge.is_open : player.isDoing && partsOf(player).length > 0;
  if (!isOffered || !(player.isPhone || dock.shown === ID)) return [];
  return [{ id: ID, label: t("Tap to build"), content: <Builder key={state.at} player={player} />, isUnlisted: !dock.shown && !challenge }];
}

function Builder({ player }: { player: Player }): VNode {
  const { dock } = player;
  const parts = partsOf(player);
  const [shown, show] = useState(0);
  /** The text that the builder last put into each file. Replacing that loses nothing. */
  const built = useRef(new Map<string, string>());
  if (!parts.length) return <Request player={player} />;
  const current = shown % parts.length;

  async function putCommand(line: string): Promise<void> {
    dock.show("terminal");
    await dock.prefill(line);
  }

  async function putFile(name: string, text: string): Promise<void> {
    const { step } = player.run.state;
    const previous = built.current.get(name);
    const replaced = await dock.restoreFile(name, text);
    built.current.set(name, text);
    if (replaced && replaced !== previous) await player.act("keep", { step, files: { [name]: replaced } });
  }

  const part = parts[current];
  return (
    <div class={styles.builder}>
      {parts.length > 1 && (
        <div class={styles.pager}>
          <p role="status">{current + 1}/{parts.length} · {part.kind === "file" ? part.name : t("Command")}</p>
          <IconButton icon="previous" label={t("Previous part")} onClick={() => show(current + parts.length - 1)} />
          <IconButton icon="next" label={t("Next part")} onClick={() => show(current + 1)} />
        </div>
      )}
      {parts.map((each, index) => (
        <div key={`${index} ${each.pieces.join()}`} class={styles.part} hidden={index !== current}>
          {each.kind === "file" ? <FileBuilder part={each} onDone={(text) => putFile(each.name, text).catch(report)} /> : <CommandBuilder part={each} onDone={putCommand} />}
        </div>
      ))}
    </div>
  );
}

/** A challenge's pieces stay on the server until the learner asks for them. */
function Request({ player }: { player: Player }): VNode {
  const [isWithheld, setWithheld] = useState(false);

  async function ask(): Promise<void> {
    if (await player.act("pieces")) setWithheld(!partsOf(player).length);
    // The button that had the focus is about to go.
    document.querySelector<HTMLElement>("#dock [role=tab][aria-selected=true]")?.focus();
  }

  return (
    <div class={styles.request}>
      <p role="status">{isWithheld ? t("The pieces would give away the solution, which is hidden for now.") : t("Build your solution from pieces instead of typing it. This counts as a hint.")}</p>
      <Button onClick={ask}>{t("Show the pieces")}</Button>
    </div>
  );
}
