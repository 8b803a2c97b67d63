// The control plane's nodes in a ring, with their election timers and the tally of their votes.

import type { VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { Crown } from "./icons.tsx";
import styles from "./members.module.css";
import type { Member, Plane, Tally } from "./model/scene.ts";
import { highlightProps, isSelected, keepSelection, Lines, Power, selectProps } from "./parts.tsx";
import type { View } from "./view.ts";

export function Members({ view, plane }: { view: View; plane: Plane }): VNode | null {
  const { members, tallies } = plane;
  if (!members.length) return null;
  return (
    <div class={styles.members} data-open={plane.isOpen || undefined} data-listed={plane.isListed || undefined}>
      <div class={styles.ring} data-ring>
        {members.map((member, i) => (
          <MemberView key={member.key} view={view} member={member} place={placeInRing(i, members.length)} />
        ))}
      </div>
      {tallies.map((tally, i) => (
        <Seats key={i} tally={tally} />
      ))}
    </div>
  );
}

/** The ring runs down the left side and up the right side. An odd node goes on top. */
function placeInRing(index: number, count: number): Record<string, string | number> {
  const [pairs, top] = [Math.floor(count / 2), count % 2];
  if (index === 2 * pairs) return { "--row": 1, "--column": "1 / 3", "--side": "center" };
  const row = index < pairs ? index : 2 * pairs - 1 - index;
  const isInset = count > 4 && (row === pairs - 1 || (row === 0 && !top));
  return {
    "--row": row + 1 + top,
    "--column": index < pairs ? 1 : 2,
    "--side": index < pairs ? "start" : "end",
    "--inset": Number(isInset),
  };
}

function MemberView({
  view,
  member,
  place,
}: {
  view: View;
  member: Member;
  place: Record<string, string | number>;
}): VNode {
  const { key, name, look, level, lines, log, timer } = member;
  const { beat } = view.store;
  const body = selectProps(view, member);
  return (
    <Box
      {...highlightProps(view, member.names)}
      isSelected={isSelected(view, member)}
      class={styles.member}
      style={place}
      data-card={key}
      data-node={key}
      data-end={`member ${key}`}
      data-look={look}
      data-top={place["--side"] === "center" || undefined}
      data-level={level || undefined}
    >
      <span class={styles.power}>
        <Power view={view} name={key} />
        {timer && (
          <svg
            key={beat?.id}
            class={styles.timer}
            viewBox="0 0 20 20"
            aria-hidden="true"
            style={{ "--from": 1 - timer[0], "--to": 1 - timer[1], "--ms": `${beat?.ms ?? 0}ms` }}
            data-timer
          >
            <circle cx="10" cy="10" r="9" pathLength="1" />
          </svg>
        )}
      </span>
      <Box {...body} label={body.onSelect && body.label} class={styles.body}>
        <b>
          {name}
          {look === "leader" && <Crown />}
        </b>{" "}
        <Lines view={view} lines={lines} />
        {log && (
          <span class={styles.log} data-term="log">
            {log.map((isCommitted, i) => (
              <i key={i} data-committed={isCommitted || undefined} />
            ))}
          </span>
        )}
      </Box>
    </Box>
  );
}

function Seats({ tally: { text, taken, all, level } }: { tally: Tally }): VNode {
  return (
    <p class={styles.tally} data-term="quorum" data-tally data-level={level || undefined} onClick={keepSelection}>
      <span>
        {Array.from({ length: all }, (_, seat) => (
          <i key={seat} data-taken={seat < taken || undefined} />
        ))}
      </span>
      {text}
    </p>
  );
}
