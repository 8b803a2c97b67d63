// The cheat sheet: the commands that worked and the files that the learner wrote, in every lesson so far.

import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { exchange } from "../../../core/requests.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { copyText } from "../../../ui/clipboard.ts";
import { t } from "../../../words.js";
import type { Player } from "../player.ts";
import type { WrittenFile } from "../types.ts";
import styles from "./notes.module.css";

/** See clusterlab/lessons/runs/notes.py. */
interface LessonNotes {
  name: string;
  number: number;
  title: string;
  commands: string[];
  files: WrittenFile[];
}

export function Notes({ player }: { player: Player }): VNode {
  const [{ lessons, error }, setNotes] = useState<{ lessons?: LessonNotes[]; error?: string }>({});
  const [query, setQuery] = useState("");
  const panel = useRef<HTMLElement>(null);
  const { asking } = player.run;

  // The server may just have noted a command.
  useEffect(() => {
    if (asking) return undefined;
    const request = new AbortController();
    const failed = () =>
      request.signal.aborted ||
      setNotes({ error: t("Your cheat sheet didn’t load. Check your connection, and open it again.") });
    exchange("/notes", { signal: request.signal })
      .then((response) => response.json())
      .then(setNotes, failed);
    return () => request.abort();
  }, [asking > 0]);

  useLayoutEffect(() => panel.current!.focus(), []);

  function close(): void {
    player.toggleNotes();
    document.querySelector<HTMLElement>("[data-notes]")?.focus();
  }

  const found = lessons
    ?.map((lesson) => search(lesson, query))
    .filter(({ commands, files }) => commands.length + files.length)
    .reverse();
  return (
    <aside
      id="notes"
      ref={panel}
      class={styles.notes}
      tabIndex={-1}
      aria-label={t("Cheat sheet")}
      onKeyDown={({ key }) => key === "Escape" && close()}
    >
      <header>
        <h2>{t("Cheat sheet")}</h2>
        {Boolean(lessons?.length) && (
          <input
            type="search"
            value={query}
            placeholder={t("Search")}
            aria-label={t("Search your cheat sheet")}
            onInput={(event) => setQuery(event.currentTarget.value)}
          />
        )}
        <IconButton icon="close" label={t("Close")} onClick={close} />
      </header>
      <div data-scrolls aria-busy={!lessons && !error}>
        {error && <p data-announce>{error}</p>}
        {found?.length === 0 && (
          <p data-announce>
            {query
              ? t("Nothing in your cheat sheet matches.")
              : t(
                  "The commands that work for you, and the files that you write, will collect here as you go through the course.",
                )}
          </p>
        )}
        {found?.map(({ name, number, title, commands, files }) => (
          <section key={name}>
            <h3>
              {number > 0 && <small>{t("Lesson {n}", { n: number })}</small>}
              {title}
            </h3>
            {commands.map((line) => (
              <Command key={line} player={player} line={line} />
            ))}
            {files.map((file) => (
              <File key={`${file.name} ${file.is_challenge}`} file={file} isOpen={Boolean(query)} />
            ))}
          </section>
        ))}
      </div>
    </aside>
  );
}

/** Keep the commands and files that contain every word of a query. */
function search(lesson: LessonNotes, query: string): LessonNotes {
  const matches = (text: string) =>
    query
      .toLowerCase()
      .split(/\s+/)
      .every((word) => text.toLowerCase().includes(word));
  return {
    ...lesson,
    commands: lesson.commands.filter(matches),
    files: lesson.files.filter(({ name, text }) => matches(`${name} ${text}`)),
  };
}

/** A command goes to the prompt without running, because its names usually need a change. */
function Command({ player, line }: { player: Player; line: string }): VNode {
  const { dock } = player;

  async function use(): Promise<void> {
    if (player.isPhone) player.toggleNotes();
    dock.show("terminal");
    await dock.prompt.prefill(line);
    dock.focusTerminal();
  }

  return (
    <div class={styles.command}>
      <code>{line}</code>
      {(player.isDoing || player.challenge) && (
        <Button title={t("Put this command at the prompt")} onClick={use}>
          {t("Use")}
        </Button>
      )}
    </div>
  );
}

function File({
  file: { name, text, is_challenge: isChallenge, is_draft: isDraft },
  isOpen,
}: {
  file: WrittenFile;
  isOpen: boolean;
}): VNode {
  const [isCopied, setIsCopied] = useState(false);
  const content = useRef<HTMLPreElement>(null);
  return (
    <details class={styles.file} open={isOpen}>
      <summary>
        <code>{name}</code>{" "}
        <small>
          {[isChallenge && t("from the challenge"), isDraft && t("unfinished")].filter(Boolean).join(" · ")}
        </small>
      </summary>
      <Button onClick={() => copyText(content.current!).then(setIsCopied)} onBlur={() => setIsCopied(false)}>
        {isCopied ? t("Copied") : t("Copy")}
      </Button>
      <pre ref={content} tabIndex={0}>
        {text}
      </pre>
    </details>
  );
}
