// The vote: the control plane's nodes, a seat for each of them, and the majority that a change needs.

import type { VNode } from "preact";
import { appColor } from "../../cluster/color.ts";
import { unbrokenFlags } from "../../cluster/flags.ts";
import { namesOf } from "../../cluster/inventory.ts";
import { many, t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { healthAt } from "../figures/kit/traffic.tsx";
import { type FigureProps, podsOf, useView } from "../figures/kit/view.ts";
import { sitesOf } from "../stage/model/votes.ts";
import { Board, Building, Floor, PodCube } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { type Road, Roads, Stop, STREET } from "./kit/roads.tsx";
import { useLevers } from "./kit/lever.tsx";
import { subjectOf } from "./subjects.ts";
import { Cable, Propose, SizeLever, SizesTable } from "./vote-levers.tsx";
import { summaryOf, type Tally, type Vote, voteOf } from "./vote-model.ts";
import { Member, Seats } from "./voters.tsx";
import styles from "./vote.module.css";

export const isCloseUp = true;

const OPTIONS = ["votes", "buildings", "sites", "sizes", "lever"];
/** How much of the shop shows at the edge. */
const NEIGHBORS = { floors: 3, pods: 1 };

export default function VoteCloseUp({ words }: FigureProps): VNode {
  const { store, explains, actions } = useView();
  const isWhole = Boolean(subjectOf(words));
  const shows = (option: string) => words.includes(option);
  const showsChange = isWhole || shows("votes");
  const vote = voteOf(store, { explains, showsChange });
  const apps = isWhole ? [] : words.filter((word) => !OPTIONS.includes(word) && !/^cp-\d+$/.test(word));
  const buildings = shows("sites")
    ? sitesOf(store).map(([site, names]) => [site.toUpperCase(), names] as const)
    : vote.sides.map((names, side) => ["AB"[side], names] as const);
  const hasBuildings = shows("sites") || shows("buildings");
  const isOutvoted = (names: readonly string[]) =>
    explains && vote.isCut && vote.tallies.some((tally) => !tally.hasMajority && tally.names.includes(names[0]));
  const order = buildings.flatMap(([, names]) => names);
  const dragging = shows("sites") && actions?.dragControl?.();
  const showsLeader = isWhole ? store.hasDetails || !vote.change : shows("buildings");
  return (
    <Frame
      part="office"
      claim={vote.claim.text}
      level={vote.claim.level}
      spoken={vote.tallies.map(describe).join(" ")}
      lever={shows("sizes") ? <SizesTable /> : <SizeLever />}
    >
      <div class={styles.scene}>
        {!hasBuildings && <Shop isBlocked={vote.claim.level === "bad"} />}
        <Thing
          names={["control-plane"]}
          class={styles.office}
          data-blocked={vote.claim.level === "bad" || undefined}
          data-part="plane"
        >
          <div class={styles.desk}>
            <b data-term="control-plane">
              {t("Control plane")} {isWhole && <small>etcd</small>}
            </b>
            {showsChange && <Slip vote={vote} isWhole={isWhole} />}
            {apps.map((name) => (
              <App key={name} name={name} vote={vote} />
            ))}
          </div>
          <div class={styles.hall} style={{ "--columns": order.length }} data-buildings={hasBuildings || undefined}>
            {vote.tallies.map((tally, i) => (
              <Seats key={i} vote={vote} tally={tally} order={order} hasWires={!dragging} />
            ))}
            {dragging ? (
              <div class={styles.sites}>{dragging}</div>
            ) : (
              buildings.map(
                ([name, names]) =>
                  names.length > 0 && (
                    <div
                      key={name}
                      class={styles.side}
                      style={{ "--span": names.length }}
                      data-building={name}
                      data-outvoted={isOutvoted(names) || undefined}
                    >
                      {names.map((each) => (
                        <Member key={each} name={each} vote={vote} showsLeader={showsLeader} />
                      ))}
                      {hasBuildings && <b>{name ? t("Building {name}", { name }) : t("No building")}</b>}
                    </div>
                  ),
              )
            )}
            {vote.sides.length > 1 && (isWhole || shows("buildings")) && <Cable vote={vote} />}
          </div>
        </Thing>
      </div>
    </Frame>
  );
}

function describe({ names, voters, isSaved }: Tally): string {
  const vote = (name: string) =>
    !voters.includes(name) ? t("no answer") : isSaved ? t("I’ve saved it") : t("can vote");
  return `${names.map((name) => `${name}: ${vote(name)}`).join(", ")}.`;
}

/** The edge of the shop, which keeps serving whatever the vote says. */
function Shop({ isBlocked }: { isBlocked: boolean }): VNode | null {
  const { store } = useView();
  const routes = Object.values(store.table("route"));
  const rateOf = (key: string) => routes.flatMap(({ pods }) => pods).find(([pod]) => pod === key)?.[1] ?? 0;
  const pods = podsOf(store).toSorted((a, b) => Number(!rateOf(a.key)) - Number(!rateOf(b.key)));
  const floors = namesOf(store)
    .workers.map((name) => ({ name, pods: pods.filter(({ node }) => node === name).slice(0, NEIGHBORS.pods) }))
    .filter((floor) => floor.pods.length)
    .slice(0, NEIGHBORS.floors);
  if (!floors.length) return null;
  const roads = floors
    .flatMap((floor) => floor.pods)
    .filter(({ key }) => rateOf(key))
    .map((pod): Road => ({
      stops: [STREET, `aisle ${pod.key}`, pod.key],
      color: appColor(store, pod),
      rate: rateOf(pod.key) / 1000,
    }));
  const { level, trouble } = healthAt(store);
  return (
    <Roads roads={roads} class={styles.shop}>
      {level && (trouble || isBlocked) && (
        <Board level={trouble ? level : "ok"} class={styles.outcome}>
          {trouble || t("Customers are served")}
        </Board>
      )}
      <Building names={["users"]}>
        {floors.map((floor) => (
          <Floor key={floor.name} isOff={store.table("machine")[floor.name].power === "off"}>
            {floor.pods.map((pod) => (
              <PodCube key={pod.key} pod={pod} onSelect={undefined}>
                <Stop end={`aisle ${pod.key}`} class={styles.aisle} />
              </PodCube>
            ))}
          </Floor>
        ))}
      </Building>
    </Roads>
  );
}

/** The change that's being voted on. */
function Slip({ vote: { change }, isWhole }: { vote: Vote; isWhole: boolean }): VNode {
  const { hasDetails } = useView().store;
  const mayPropose = Boolean(useLevers());
  const [level, stamp] = (
    {
      waiting: ["warn", t("Waiting for votes…")],
      accepted: ["ok", t("Accepted")],
      failed: ["bad", t("Failed")],
    } as const
  )[change?.status ?? "waiting"];
  return (
    <>
      {change ? (
        <Board class={styles.slip} data-card="change">
          <strong>{summaryOf(change.command)}</strong>
          <b data-level={level}>{stamp}</b>
          {hasDetails && <code>{unbrokenFlags(change.command.replace(/ (-p|--patch|--type)[ =].*/s, " …"))}</code>}
          {change.error && (hasDetails || !isWhole) && <small title={change.error}>{change.error}</small>}
        </Board>
      ) : (
        !mayPropose && (
          <Board class={styles.slip} data-card="change" isVacant>
            {t("No change requested")}
          </Board>
        )
      )}
      <Propose isAgain={Boolean(change)} />
    </>
  );
}

/** While the cable is cut, only the building with a majority has the current number. */
function App({ name, vote: { isCut, tallies } }: { name: string; vote: Vote }): VNode | null {
  const { store } = useView();
  const row = store.table("workload")[`default/Deployment/${name}`];
  const side = tallies.findIndex(({ hasMajority }) => hasMajority);
  return row ? (
    <Board
      names={["new-pods", ...["deployment", "service", "pod"].map((kind) => `${kind}/${name}`)]}
      class={styles.app}
      style={{ "--app": appColor(store, { ...row, app: name }) }}
      data-workload={name}
    >
      <span>
        <b>{name}</b> {many("{n} pod", "{n} pods", row.wanted)}
      </span>
      {isCut && side >= 0 && <small>{t("Saved in building {name}", { name: "AB"[side] })}</small>}
    </Board>
  ) : null;
}
