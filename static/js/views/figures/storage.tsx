// Claims and disks, as the `volumes` and `statefulset` figures draw them.

import type { ComponentChildren, VNode } from "preact";
import { kindLabel } from "../../cluster/labels.tsx";
import type { Rows, Tables } from "../../core/rows.ts";
import type { DiskContents } from "../../core/subject-rows.ts";
import { many, t } from "../../words.js";
import { Card, Note, Thing } from "./kit/parts.tsx";
import { nameOf } from "./kit/view.ts";
import styles from "./storage.module.css";

const ORDERS_SHOWN = 2;

export type Stored = Rows["volumes"] & { key: string };

/** Return the `volumes` table's rows of one kind. */
export function storedOf(store: Tables, kind: string): Stored[] {
  return Object.entries(store.table("volumes"))
    .filter(([key]) => key.startsWith(`${kind}/`))
    .map(([key, row]) => ({ ...row, key: key.slice(kind.length + 1) }));
}

/** Wires find it as `claim KEY`. */
export function Claim({ claim: { key, status }, children }: { claim: Stored; children?: ComponentChildren }): VNode {
  return (
    <Card
      object={["PersistentVolumeClaim", key]}
      names={["claims"]}
      end={`claim ${key}`}
      class={styles.claim}
      level={status !== "Bound" && "warn"}
    >
      <Note term="claim">{t("Claim")}</Note> <b>{nameOf(key)}</b> {children}{" "}
      {status !== "Bound" && <Note level="warn">{status}</Note>}
    </Card>
  );
}

/** A volume, with the shop's latest orders on it. Without contents, it's the place for one. */
export function Disk({
  name,
  term,
  contents,
  end,
  names = ["volumes"],
}: {
  name: string;
  term: string;
  contents?: DiskContents;
  end?: string;
  names?: string[];
}): VNode {
  return (
    <Thing names={names} end={end} class={styles.disk} isVacant={!contents}>
      <Note term={term}>{kindLabel("", name)}</Note>
      {contents && <Contents {...contents} />}
    </Thing>
  );
}

function Contents({ files, is_database: isDatabase, orders = [], order_count: count }: DiskContents): VNode {
  if (!count) return <b>{isDatabase ? t("No orders") : files ? many("{n} file", "{n} files", files) : "\u00a0"}</b>;
  const shown = orders.slice(0, count > ORDERS_SHOWN ? ORDERS_SHOWN - 1 : ORDERS_SHOWN);
  // The database stores English names, which the shop's pages translate.
  const items: Record<string, string> = { Mug: t("Mug"), "T-shirt": t("T-shirt"), Cap: t("Cap"), Socks: t("Socks") };
  return (
    <>
      {shown.map(([id, item, customer]) => (
        <span key={id}>
          <b>
            #{id} {Object.hasOwn(items, item) ? items[item] : item}
          </b>{" "}
          {customer}
        </span>
      ))}
      {count > shown.length && <Note>{t("+{n} more", { n: count - shown.length })}</Note>}
    </>
  );
}
