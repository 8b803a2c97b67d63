// The table of failures against apps.

import { Fragment, type VNode } from "preact";
import { withCode } from "../../cluster/problems.js";
import type { Store } from "../../core/store.ts";
import { Crown, Cube, Customer, Icon } from "../../views/stage/icons.tsx";
import { t } from "../../words.js";
import { AppName } from "./app-name.tsx";
import {
  type Cell,
  type Explanation,
  type Failure,
  type Place,
  type Report,
  cellAt,
  compare,
  wasPlayed,
} from "./report.ts";
import styles from "./results-table.module.css";

/** The shape of what each kind of failure hits. The others hit machines. */
const SHAPES: Record<string, VNode> = {
  rollout: <Cube />,
  traffic: <Customer mood="waiting" />,
  "control-plane": <Crown />,
};

interface Props {
  store: Store;
  current: Report;
  previous: Report | null;
  onPlay?(place: Place): void;
}

export function ResultsTable({
  store,
  current: { apps, failures, is_canceled: isCanceled },
  previous,
  onPlay,
}: Props): VNode {
  return (
    <table class={styles.table} style={{ "--apps": apps.length }}>
      <thead>
        <tr>
          <th scope="col">{t("Failure")}</th>
          {apps.map(({ key, name }) => (
            <th key={key} scope="col">
              <AppName store={store} appKey={key} name={name} />
            </th>
          ))}
        </tr>
      </thead>
      {failures.map((failure, index) => (
        <tbody key={failure.id} data-failure={failure.id}>
          <tr>
            <th scope="row">
              <span class={styles.title}>
                <i aria-hidden="true">{SHAPES[failure.id.split("/")[0]] ?? <Icon name="power" />}</i>
                {failure.title}
              </span>
            </th>
            {apps.map(({ key, name }) => {
              const place = { failure: failure.id, app: key };
              const [cell, before] = [failure.cells[key], cellAt(previous, place)];
              return (
                <td
                  key={key}
                  data-app={name}
                  data-status={cell?.status}
                  data-change={compare(before, cell)}
                  data-warns={Boolean(cell?.cause) || undefined}
                >
                  {cell && wasPlayed(cell) ? (
                    <button
                      type="button"
                      title={(cell.cause ?? cell.cluster_cause)?.text.replaceAll("`", "")}
                      disabled={!onPlay}
                      onClick={() => onPlay?.(place)}
                    >
                      <Outcome cell={cell} before={before} />
                    </button>
                  ) : (
                    <span>{cell?.summary ?? (isCanceled ? t("not tested") : "…")}</span>
                  )}
                </td>
              );
            })}
          </tr>
          <Causes failure={failure} above={failures.slice(0, index)} columns={apps.length + 1} />
        </tbody>
      ))}
    </table>
  );
}

export function Outcome({ cell, before }: { cell: Cell; before?: Cell }): VNode {
  const [change, hasFailed] = [compare(before, cell), cell.status === "failed"];
  const [first, ...rest] = cell.summary;
  const wasDown = hasFailed || cell.cluster_outage;
  const mark = (
    <span class={styles.face} role="img" aria-label={wasDown ? t("Didn’t survive") : t("Survived")}>
      <Customer mood={wasDown ? "angry" : cell.cause?.key === "assumed-dependency" ? "waiting" : "happy"} />
    </span>
  );
  if (cell.accepted)
    return (
      <>
        <b>{first}</b> <small>{rest.join(" · ")}</small>
      </>
    );
  if (change === "fixed" && !wasDown)
    return (
      <>
        <b>
          {mark} {t("Fixed")}
        </b>{" "}
        <small>{t("was: {result}", { result: before!.summary[0] })}</small>
      </>
    );
  if (!hasFailed)
    return (
      <>
        <b>{mark}</b> <small>{cell.summary.join(" · ")}</small>
      </>
    );
  return (
    <>
      <b>
        {mark} {change && `${t("Worse")}: `}
        {first}
      </b>{" "}
      <small>{rest.join(" · ")}</small>
    </>
  );
}

const excuseOf = (cell?: Cell): Explanation | null =>
  cell?.status === "survived" && cell.lost ? cell.cluster_cause : null;

/** Explains the app that lost the most, and one more if it failed in a way that no row above has explained. */
function Causes({
  failure: { cells, why_not_tested: untested },
  above,
  columns,
}: {
  failure: Failure;
  above: Failure[];
  columns: number;
}): VNode | null {
  const [worst, ...others] = Object.values(cells)
    .filter((cell) => cell?.status === "failed")
    .sort((a, b) => b!.lost - a!.lost)
    .map((cell) => cell!.cause!);
  const known = [worst?.key, ...above.flatMap((row) => Object.values(row.cells).map((cell) => cell?.cause?.key))];
  const other = others.find(({ key }) => !known.includes(key));
  // Requests that a surviving app lost are explained the first time that they appear.
  const excuse = Object.values(cells)
    .map(excuseOf)
    .find(
      (cause) =>
        cause && !above.some((row) => Object.values(row.cells).some((cell) => excuseOf(cell)?.key === cause.key)),
    );
  const shown = [worst, other, excuse].filter((cause): cause is Explanation => Boolean(cause));
  const text = shown.length
    ? shown.map((cause, index) => (
        <Fragment key={cause.key}>
          {index > 0 && <br />}
          <Cause cause={cause} />
        </Fragment>
      ))
    : untested && withCode(untested);
  return text ? (
    <tr>
      <td colSpan={columns} class={styles.cause}>
        <p>{text}</p>
      </td>
    </tr>
  ) : null;
}

export function Cause({ cause: { text, lesson } }: { cause: Explanation }): VNode {
  return (
    <>
      {withCode(text)}{" "}
      <a href={`/lesson/${lesson}`} target="_blank" rel="noopener">
        {t("Lesson")}
      </a>
    </>
  );
}
