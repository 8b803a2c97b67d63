// The control plane, in as much detail as is asked for: one sentence, its nodes, or their etcd members.

import type { VNode } from "preact";
import { Box, classes } from "../../cluster/box.tsx";
import { namesOf } from "../../cluster/inventory.ts";
import { NodeCard } from "../../cluster/node-card.tsx";
import type { MemberRow } from "../../cluster/rows.ts";
import { nodeStatus } from "../../cluster/status.ts";
import { quorumSentence, roleWord } from "../../cluster/wording.ts";
import { belief, membersSentence } from "../../state/belief.js";
import { quorumOf } from "../../state/quorum.js";
import { t } from "../../words.js";
import styles from "./control-plane.module.css";
import { machineProps, Placement, SpareCard } from "./machine.tsx";
import { podsOn, ScenePod } from "./pods.tsx";
import { objectProps, type Scene } from "./scene.ts";
import { FreeResources } from "./worker.tsx";

const LOG_ENTRIES = 6;
/** Heartbeats keep resetting a follower's election timer, so its ring stays nearly full. */
const FOLLOWER_TIMER = 0.86;

export function ControlPlane({ scene }: { scene: Scene }): VNode | null {
  const { store, shows } = scene;
  const hasNodes = shows.includes("members") || shows.includes("nodes-of-control-plane");
  if (!hasNodes && !shows.includes("control-plane")) return null;
  const { members } = namesOf(store);
  const { isLit, onSelect, ...heading } = objectProps(scene, "Cluster", "");
  return (
    <Box class={classes(styles.plane, !quorumOf(store).has && styles.blocked)} isLit={isLit} data-anchor="control plane">
      {/* Only lessons have a menu for the control plane as a whole. */}
      <Box {...heading} class={styles.heading} onSelect={shows.includes("quorum") ? undefined : onSelect}>
        {!hasNodes && members.map((name) => <i key={name} class={styles.dot} data-state={store.table("machine")[name].power} />)}
        <b data-term="control-plane">{t("Control plane")}</b>
        <Summary scene={scene} />
      </Box>
      {hasNodes && (
        <div class={styles.members}>
          {members.map((name) => <Member key={name} scene={scene} name={name} />)}
          {scene.spare === "member" && <SpareCard light={scene.light} />}
        </div>
      )}
    </Box>
  );
}

function Summary({ scene: { store, now, shows, layout } }: { scene: Scene }): VNode {
  if (!shows.includes("members")) {
    const { said, tone, still } = belief(store, now, layout.isDense);
    return <small data-level={tone}>{said}{still && <span data-term="notready"> · {still}</span>}</small>;
  }
  const level = quorumOf(store).has ? undefined : "bad";
  if (!shows.includes("quorum")) return <small data-level={level} data-term="quorum">{membersSentence(store)}</small>;
  const machines = namesOf(store).members.map((name) => store.table("machine")[name]);
  const up = machines.filter((machine) => machine.power === "on" && !machine.cut).length;
  const api = level ? t("Kubernetes API · can’t write") : t("Kubernetes API · {up} of {all} up", { up, all: machines.length });
  return (
    <>
      {!layout.isStacked && <small data-level={level} data-term="api">{api}</small>}
      {/* Phones move a tap on plain text to the nearest button, which here is a power button. */}
      <small data-level={level} data-term="quorum" tabIndex={-1}>{quorumSentence(store)}</small>
    </>
  );
}

function Member({ scene, name }: { scene: Scene; name: string }): VNode {
  const { store, shows, layout } = scene;
  const [member, node] = [store.table("member")[name], store.table("node")[name]];
  const { look, real } = nodeStatus(store, name);
  const hasEtcd = Boolean(member) && shows.includes("members");
  const isLeader = member?.role === "leader" && (hasEtcd || shows.includes("leader"));
  const role = member?.votes === false && member.role !== "down" ? "learner" : member?.role;
  const { power } = store.table("machine")[name];
  const word = { off: t("Off"), booting: t("Booting"), on: hasEtcd || isLeader ? roleWord(role) : "" }[power];
  const pods = podsOn(store, name).filter((pod) => !pod.system);
  const hasLog = hasEtcd && !(layout.isDense && shows.includes("services"));
  return (
    <NodeCard
      {...machineProps(scene, name)}
      class={classes(isLeader && styles.leader)}
      look={look}
      label={[name, word, real?.text, hasEtcd && `${t("term")} ${member.term}`].filter(Boolean).join(", ")}
      aside={word && (
        <small class={styles.role} data-level={role === "down" ? "bad" : undefined} data-term={`role-${role}`}>
          {isLeader && !layout.isDense && <svg viewBox="0 0 16 10" aria-hidden="true"><path d="M3 10L0 2l5 3 3-5 3 5 5-3-3 8z" /></svg>}
          {word}
        </small>
      )}
    >
      {hasLog && <Etcd member={member} now={scene.now} />}
      {shows.includes("resources") && node && <FreeResources node={node} />}
      <div class={styles.extras}>
        {power === "on" && real && <small data-level={real.level} data-term={real.term}>{real.text}</small>}
        <Placement view={scene} name={name} />
        {pods.map((pod) => <ScenePod key={`${pod.ns}/${pod.name}`} scene={scene} pod={pod} size="compact" />)}
      </div>
      {hasLog && !layout.isDense && <Leases scene={scene} name={name} />}
    </NodeCard>
  );
}

/** Draw the end of a member's log, and its term inside a ring that counts down the election timer. */
function Etcd({ member, now }: { member: MemberRow; now: number }): VNode {
  const { role, timer, leader, log, term } = member;
  const countdown = timer && !leader ? Math.max(0, 1 - (now - timer.from) / timer.timeout) : FOLLOWER_TIMER;
  const left = { leader: 1, down: 0 }[role] ?? countdown;
  return (
    <div class={classes(styles.etcd, role === "down" && styles.down)}>
      <small data-term={role === "leader" ? "office-etcd" : "etcd"}>etcd</small>
      <span class={styles.log} data-term="log">
        {log.slice(-LOG_ENTRIES).map(([index, , isCommitted]) => <i key={index} class={classes(isCommitted && styles.committed)} />)}
      </span>
      <small class={styles.term} data-term="term">{t("term")} <b style={{ "--left": `${left.toFixed(2)}turn` }}>{term}</b></small>
    </div>
  );
}

/** Only the scheduler and the controller manager that hold a lease are active. */
function Leases({ scene: { store }, name }: { scene: Scene; name: string }): VNode {
  const words = { "kube-scheduler": t("scheduler"), "kube-controller-manager": t("controllers") };
  return (
    <div class={styles.leases}>
      {Object.entries(words).map(([key, word]) => {
        const lease = store.table("office")[key];
        return lease?.holder === name && <small key={key} data-level={lease.lost ? "bad" : undefined} data-term={`office-${key}`}>{word}{lease.lost && " ✕"}</small>;
      })}
    </div>
  );
}
