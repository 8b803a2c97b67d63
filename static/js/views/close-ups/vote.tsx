// The vote: the control plane's nodes, a seat for each of them, and the majority that a change needs.

import type { VNode } from "preact";
import { appColor } from "../../cluster/color.ts";
import { unbrokenFlags } from "../../cluster/flags.ts";
import { namesOf } from "../../cluster/inventory.ts";
import { roleWord } from "../../cluster/wording.ts";
import { many, t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { healthAt } from "../figures/kit/traffic.tsx";
import { type FigureProps, podsOf, useView } from "../figures/kit/view.ts";
import { Crown, Icon, Stroke } from "../stage/icons.tsx";
import { etcdLines, faultOf } from "../stage/model/members.ts";
import { sitesOf } from "../stage/model/votes.ts";
import { Power } from "../stage/parts.tsx";
import type { PictureActions } from "../stage/view.ts";
import { Board, Building, Floor, PodCube } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { Office } from "./kit/office.tsx";
import { type Road, Roads, Stop, STREET } from "./kit/roads.tsx";
import { useLevers } from "./kit/lever.tsx";
import { subjectOf } from "./subjects.ts";
import { Cable, Propose, SizeLever, SizesTable } from "./vote-levers.tsx";
import { type Tally, type Vote, voteOf } from "./vote-model.ts";
import styles from "./vote.module.css";

export const isCloseUp = true;

const OPTIONS = ["votes", "buildings", "sites", "sizes", "lever"];
/** How much of the shop shows at the edge. */
const NEIGHBORS = { floors: 3, pods: 2 };
const LOG_ENTRIES = 6;
const CHECK = ["m5 12.5 4.5 4.5L19 7.5", 3.6] as const;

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
  const order = buildings.flatMap(([, names]) => names);
  const dragging = shows("sites") && actions?.dragControl?.();
  const showsLeader = isWhole || shows("buildings");
  return (
    <Frame
      part="office"
      claim={vote.claim.text}
      level={vote.claim.level}
      spoken={vote.tallies.map(describe).join(" ")}
      lever={shows("sizes") ? <SizesTable /> : <SizeLever />}
    >
      <div class={styles.scene}>
        {!hasBuildings && <Shop />}
        <Office
          names={["control-plane"]}
          class={styles.office}
          isBlocked={vote.claim.level === "bad"}
          data-part="plane"
        >
          <div class={styles.desk}>
            <b data-term="control-plane">{t("Control plane")}</b>
            {showsChange && <Slip vote={vote} />}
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
                    <div key={name} class={styles.side} style={{ "--span": names.length }} data-building={name}>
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
        </Office>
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
function Shop(): VNode | null {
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
      {level && (
        <Thing names={["users"]} level={trouble ? level : "ok"} class={styles.outcome}>
          {trouble || t("Customers are served")}
        </Thing>
      )}
      <Building>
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
function Slip({ vote: { change } }: { vote: Vote }): VNode {
  const mayPropose = Boolean(useLevers());
  const [level, stamp] = (
    {
      waiting: ["warn", t("Waiting for votes…")],
      accepted: ["ok", `✓ ${t("Accepted")}`],
      failed: ["bad", `✕ ${t("Failed")}`],
    } as const
  )[change?.status ?? "waiting"];
  return (
    <>
      {change ? (
        <Board class={styles.slip} data-card="change">
          <code title={change.command}>
            {unbrokenFlags(change.command.replace(/ (-p|--patch|--type)[ =].*/s, " …"))}
          </code>
          <b data-level={level}>{stamp}</b>
          {change.error && <small title={change.error}>{change.error}</small>}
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

/** The votes fill the seats from the left, so a majority is a matter of reaching the flag. */
function Seats(props: { vote: Vote; tally: Tally; order: string[]; hasWires: boolean }): VNode {
  const { store, explains } = useView();
  const { all, quorum } = props.vote;
  const { isSaved, hasMajority } = props.tally;
  const names = props.order.filter((name) => props.tally.names.includes(name));
  const voters = names.filter((name) => props.tally.voters.includes(name));
  const silent = props.order.filter((name) => !voters.includes(name) && store.table("member")[name]?.votes);
  const middle = (index: number, count: number) => (100 * (index + 0.5)) / count;
  return (
    <div
      class={styles.tally}
      style={{ "--span": names.length, "--all": all, "--quorum": quorum }}
      data-tally={`${voters.length}/${all}`}
      data-state={explains && !hasMajority ? "short" : isSaved ? "saved" : "ready"}
    >
      {explains && (
        <b class={styles.flag} data-term="quorum">
          <span>{t("Majority: {quorum} of {all}", { quorum, all })}</span>
          <span>{t("needs {quorum}", { quorum })}</span>
        </b>
      )}
      <div class={styles.seats} aria-hidden="true">
        {[...voters, ...silent].slice(0, all).map((name, seat) => (
          <i key={seat} data-taken={seat < voters.length || undefined}>
            {seat < voters.length && (isSaved ? <Stroke name="check" stroke={CHECK} /> : <Icon name="hand" />)}
            <b>{name}</b>
            {seat >= voters.length && <span>{t("no answer")}</span>}
          </i>
        ))}
      </div>
      {props.hasWires && (
        <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
          {voters.map((name, seat) => {
            const [from, to] = [middle(names.indexOf(name), names.length), middle(seat, all)];
            return <path key={name} d={`M${from} 10C${from} 3 ${to} 7 ${to} 0`} />;
          })}
        </svg>
      )}
    </div>
  );
}

function Member({ name, vote, showsLeader }: { name: string; vote: Vote; showsLeader: boolean }): VNode {
  const { store, explains, actions } = useView();
  const lab = useLevers();
  const { power } = store.table("machine")[name];
  const member = store.table("member")[name];
  const tally = vote.tallies.find(({ voters }) => voters.includes(name));
  const fault = explains || power !== "on" ? faultOf(store, name) : null;
  const isLeader = showsLeader && member?.role === "leader";
  const status = tally?.isSaved
    ? { level: "ok", text: t("I’ve saved it") }
    : (fault ?? { level: "", text: isLeader ? t("etcd leader") : tally ? t("can vote") : t("no answer") });
  const controls: PictureActions | null = lab && {
    select: store.select.bind(store),
    command: (body, place) => lab.press(body as { do: string }, place),
  };
  const [ballot, components] = store.hasDetails && member && power === "on" ? etcdLines(store, name) : [];
  return (
    <div class={styles.place}>
      <Thing
        names={[name]}
        class={styles.member}
        data-node={name}
        data-look={power === "off" ? "off" : isLeader ? "leader" : member?.votes ? undefined : "joining"}
      >
        <div>
          <Power
            view={{ store, explains, setup: { layers: [] }, powerButton: actions?.powerButton, controls }}
            name={name}
          />
          <b>{name}</b>
        </div>
        {isLeader && (
          <i role="img" aria-label={roleWord("leader")} data-term="office-etcd">
            <Crown />
          </i>
        )}
        <span data-level={status.level || undefined}>{status.text}</span>
        {ballot && (
          <small>
            {ballot[0].text as string}
            <span class={styles.log} data-term="log">
              {member.log.slice(-LOG_ENTRIES).map(([index, , isCommitted]) => (
                <i key={index} data-committed={isCommitted || undefined} />
              ))}
            </span>
            {components
              .filter(({ look }) => look === "pill")
              .map(({ text }) => text)
              .join(" · ")}
          </small>
        )}
      </Thing>
    </div>
  );
}
