// A lesson's files as tabs: those that its task is about, and any others that the learner has opened since.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { hasKeyboard } from "../../core/screen.ts";
import { Tabs } from "../../ui/tabs.tsx";
import { t } from "../../words.js";
import type { Target } from "./drafts.ts";
import type { Editor } from "./editor.tsx";

export const titleOf = ({ name, object }: Target): string =>
  object ? `${object.kind.split("/")[0].toLowerCase()}/${object.name}` : name;

export function FileTabs({ editor }: { editor: Editor }): VNode {
  const { tabs, list, files } = editor;
  const row = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    row.current!.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }, [files.target.name]);

  async function select(name: string, isPointer: boolean): Promise<void> {
    await editor.showTab(name);
    if (isPointer && hasKeyboard()) editor.view?.focus();
  }

  return (
    <div ref={row} class="file-tabs">
      {tabs.length > 0 && (
        <Tabs
          label={t("Files")}
          tabs={tabs.map((target) => ({ id: target.name, label: titleOf(target) }))}
          selected={files.target.name}
          onSelect={select}
        />
      )}
      <button
        type="button"
        aria-label={t("Open another file")}
        title={t("Open another file")}
        aria-expanded={list !== "closed"}
        onClick={() => editor.showList(list === "closed" ? "open" : "closed")}
      >
        +
      </button>
    </div>
  );
}
