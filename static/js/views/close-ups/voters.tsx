// The control plane's nodes, and the seats that their votes fill.

import type { VNode } from "preact";
import { roleWord } from "../../cluster/wording.ts";
import { t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { useView } from "../figures/kit/view.ts";
import { Crown, Stroke } from "../stage/icons.tsx";
import { etcdLines, faultOf } from "../stage/model/members.ts";
import { Power } from "../stage/parts.tsx";
import type { PictureActions } from "../stage/view.ts";
import { useLevers } from "./kit/lever.tsx";
import type { Tally, Vote } from "./vote-model.ts";
import styles from "./voters.module.css";

const LOG_ENTRIES = 6;
const CHECK = ["m5 12.5 4.5 4.5L19 7.5", 3.6] as const;

/** The votes fill the seats from the left, so a majority is a matter of reaching the flag. */
export function Seats(props: { vote: Vote; tally: Tally; order: string[]; hasWires: boolean }): VNode {
  const { store, explains } = useView();
  const { all, quorum } = props.vote;
  const { isSaved, hasMajority } = props.tally;
  const names = props.order.filter((name) => props.tally.names.includes(name));
  const voters = names.filter((name) => props.tally.voters.includes(name));
  const silent = props.order.filter((name) => !voters.includes(name) && store.table("member")[name]?.votes);
  const seated = [...voters, ...silent].slice(0, all);
  // Every vote counts the same, so the larger side's seats are no wider. A lone node would make them too narrow.
  const narrowest = Math.min(...props.vote.tallies.map((each) => each.names.length));
  const share = narrowest > 1 ? narrowest / names.length : 1;
  const middle = (index: number, count: number) => (100 * (index + 0.5)) / count;
  return (
    <div
      class={styles.tally}
      style={{ "--span": names.length, "--all": all, "--quorum": quorum, "--share": share }}
      data-tally={`${voters.length}/${all}`}
      data-state={explains && !hasMajority ? "short" : isSaved ? "saved" : "ready"}
    >
      {explains && (
        <b class={styles.flag} data-term="quorum">
          {t("needs {quorum}", { quorum })}
        </b>
      )}
      <div class={styles.seats} aria-hidden="true">
        {seated.map((name, seat) => (
          <i key={name} data-taken={seat < voters.length || undefined}>
            {seat >= voters.length ? (
              <span>{t("no answer")}</span>
            ) : isSaved ? (
              <Stroke name="check" stroke={CHECK} />
            ) : (
              <b>{seat + 1}</b>
            )}
          </i>
        ))}
      </div>
      {props.hasWires && (
        <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
          {seated.map((name, seat) => {
            const [from, to] = [middle(names.indexOf(name), names.length), share * middle(seat, all)];
            // Each wire turns at its own height, so that no two run along one line.
            const turn = 2 + (6 * (names.length - seat - 0.5)) / names.length;
            const isSilent = seat >= voters.length;
            return (
              (!isSilent || (from === to && names.includes(name))) && (
                <path key={name} d={`M${from} 10V${turn}H${to}V0`} data-silent={isSilent || undefined} />
              )
            );
          })}
        </svg>
      )}
    </div>
  );
}

export function Member({ name, vote, showsLeader }: { name: string; vote: Vote; showsLeader: boolean }): VNode {
  const { store, explains, actions } = useView();
  const lab = useLevers();
  const { power } = store.table("machine")[name];
  const member = store.table("member")[name];
  const tally = vote.tallies.find(({ voters }) => voters.includes(name));
  // The cut is between the sides, so a node that still reaches its neighbors has no fault of its own.
  const isWithOthers = vote.isCut && tally && tally.voters.length > 1;
  const fault = (explains && !isWithOthers) || power !== "on" ? faultOf(store, name) : null;
  const isLeader = showsLeader && member?.role === "leader";
  const status = tally?.isSaved
    ? { level: "ok", text: t("I’ve saved it") }
    : (fault ?? { level: "", text: isLeader ? t("etcd leader") : tally ? t("can vote") : t("no answer") });
  const controls: PictureActions | null = lab && {
    select: store.select.bind(store),
    command: (body, place) => lab.press(body as { do: string }, place),
  };
  const [ballot, components] = store.hasDetails && member && power === "on" ? etcdLines(store, name) : [];
  // Every node runs a scheduler and the controllers, but only one of each is active.
  const pills = components?.filter(({ look }) => look === "pill") ?? [];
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
              {t("log")}
              {member.log.slice(-LOG_ENTRIES).map(([index, , isCommitted]) => (
                <i key={index} data-committed={isCommitted || undefined} />
              ))}
            </span>
            {pills
              .map(({ text, term }) =>
                term?.startsWith("office-") ? t("{name} (active)", { name: text as string }) : text,
              )
              .join(" · ")}
          </small>
        )}
      </Thing>
    </div>
  );
}
