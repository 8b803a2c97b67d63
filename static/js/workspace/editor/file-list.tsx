// The lab's files, as a row of buttons under the editor's title.

import type { VNode } from "preact";
import { t } from "../../words.js";
import type { LabFiles } from "./files.ts";
import { type Upload, walk } from "./upload.ts";

interface Props {
  files: LabFiles;
  onOpen: (name: string) => void;
  /** Left out where files can't be added. */
  onUpload?: (uploads: AsyncIterable<Upload>) => void;
}

export function FileList({ files, onOpen, onUpload }: Props): VNode {
  const pick = (input: HTMLInputElement) => {
    onUpload?.(walk([...input.files ?? []]));
    input.value = "";
  };
  return (
    <div class="file-list" role="group" aria-label={t("Files")}>
      {onUpload && (
        <label title={t("You can also drop files or a folder onto the editor.")}>
          {t("Add files…")}
          <input type="file" multiple class="unseen" onChange={(event) => pick(event.currentTarget)} />
        </label>
      )}
      {files.names.map((name) => (
        <button key={name} type="button" class="mono" aria-current={name === files.target.name} onClick={() => onOpen(name)}>{name}</button>
      ))}
    </div>
  );
}
