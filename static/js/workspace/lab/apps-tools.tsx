// The bar above the lab's Apps view.

import type { VNode } from "preact";
import type { Store } from "../../core/lab.ts";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import type { ObjectActions } from "../actions.ts";
import { downloadYaml } from "../inspector/download.ts";

/** With fewer apps than this, scrolling is faster than searching. */
const SEARCH_FROM_APPS = 10;

export function AppsTools({
  store,
  actions,
}: {
  store: Store;
  actions: ObjectActions & { search(text: string): void };
}): VNode {
  const apps = Object.values(store.table("app")).filter((row) => row.is_workload && !row.system).length;
  return (
    <>
      {!store.isTerminalOnly && (
        <Button disabled={!store.mayCommand} onClick={() => actions.select("NewApp", "form")}>
          {t("Add an app")}
        </Button>
      )}
      {!store.isProtected && (
        <Button disabled={store.isPast} onClick={() => actions.trace()}>
          {t("Follow a request")}
        </Button>
      )}
      {!store.isGraded && (
        <Button disabled={store.isPast} onClick={() => downloadYaml(actions)}>
          {t("Download as YAML")}
        </Button>
      )}
      {(apps >= SEARCH_FROM_APPS || store.search) && (
        <input
          type="search"
          aria-label={t("Find an app")}
          placeholder={t("Find an app")}
          value={store.search}
          onInput={({ currentTarget }) => actions.search(currentTarget.value)}
        />
      )}
    </>
  );
}
