// The builder's sheet: one command or file at a time.

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { command } from "../../../cluster/terms.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { t } from "../../../words.js";
import type { Player } from "../player.ts";
import { Example } from "../write/reference.tsx";
import styles from "./builder.module.css";
import { CommandBuilder } from "./command-builder.tsx";
import { FileLever } from "./file-lever.tsx";
import { isSource } from "./pieces.ts";

export function Sheet({ player }: { player: Player }): VNode {
  const {
    build,
    build: { parts, index, picks },
    prompt: { offered },
  } = player.dock;
  const [part, hasParts] = [parts[index], parts.length > 1];
  // The pieces of a source file are made from its saved text, which may have changed in the editor.
  useEffect(() => {
    if (part?.kind === "file" && isSource(part.name)) void player.dock.files.save().then(() => player.act("poll"));
  }, [player, index]);
  if (!part) return <Request player={player} />;
  return (
    <div class={styles.builder}>
      {offered && <p class={styles.draft}>{command(offered)}</p>}
      {player.isPhone && part.kind === "file" && <Example player={player} file={part.name} />}
      {build.holdsUpTest ? (
        <div class={styles.pager}>
          <p data-announce>
            <b>{t("You chose this, but it isn’t in your lab yet.")}</b>
          </p>
          <Button onClick={() => build.discard()}>{t("Discard")}</Button>
        </div>
      ) : (
        part.kind === "command" &&
        (hasParts || player.challenge) && (
          <div class={styles.pager}>
            <p data-announce>
              {hasParts && `${index + 1}/${parts.length} · `}
              {part.only_reads ? t("Look around") : t("Make a change")}
            </p>
            {hasParts && (
              <>
                <IconButton icon="previous" label={t("Previous part")} onClick={() => build.turnTo(index - 1)} />
                <Button aria-disabled={!build.hasNext} onClick={() => build.turnTo(index + 1)}>
                  {t("Next part")}
                </Button>
              </>
            )}
          </div>
        )
      )}
      {part.kind === "file" ? (
        <FileLever player={player} part={part} />
      ) : (
        <CommandBuilder part={part} words={picks} onPick={(next) => build.pick(next)} />
      )}
    </div>
  );
}

/** A challenge's pieces stay on the server until the learner opens the builder. */
function Request({ player }: { player: Player }): VNode {
  const [hasAsked, setAsked] = useState(false);
  useEffect(() => void player.act("build").then((state) => setAsked(Boolean(state))), [player]);
  const isWithheld = hasAsked && !player.dock.build.parts.length;
  return (
    <p class={styles.request} data-announce>
      {isWithheld && t("The words would give away the solution, which is hidden for now.")}
    </p>
  );
}
