// The shop's owner, saying one line. The page's template has her drawing, which the home page shares.

import type { VNode } from "preact";
import { t } from "../words.js";
import styles from "./owner.module.css";

export function Owner({ line }: { line: string }): VNode {
  return (
    <blockquote class={styles.owner}>
      <span dangerouslySetInnerHTML={{ __html: document.getElementById("owner")!.innerHTML }} />
      <p data-announce data-spoken={`${t("The owner says:")} ${line}`}>
        {line}
      </p>
    </blockquote>
  );
}
