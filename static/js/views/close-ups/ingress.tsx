// The Ingress's close-up: the rules under the awning, the controller that follows them, and where each one leads.

import { Fragment, type VNode } from "preact";
import { useState } from "preact/hooks";
import { wrappable } from "../../cluster/labels.tsx";
import { healthOf } from "../../state/demand.js";
import { number, t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { colorOf } from "../figures/kit/traffic.tsx";
import { type FigureProps, nameOf, optionOf, useView } from "../figures/kit/view.ts";
import { Caller, useCall } from "./caller.tsx";
import { byHost, Certificate, NginxConfig } from "./ingress-asides.tsx";
import { arrivalsAt, branchesOf, Destination, roadsOf } from "./ingress-lane.tsx";
import {
  claimOf,
  describeDoor,
  type Door,
  measureRules,
  pathTypeCommand,
  type Rule,
  type Verdict,
} from "./ingress-model.ts";
import styles from "./ingress.module.css";
import { Cube, Ground } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { Lever } from "./kit/lever.tsx";
import { type Road, Roads, Stop, STREET } from "./kit/roads.tsx";
import { subjectOf } from "./subjects.ts";
import { useVisit, Visitor } from "./visitor.tsx";

export const isCloseUp = true;

const OPTIONS = ["plain", "ports", "nginx", "later", "tested"];
const STRIPES = 9;
/** With more of the controller's pods than this, one cube stands for all of them. */
const CONTROLLERS_MAX = 2;
const VERDICTS: Partial<Record<Verdict, () => string>> = { shorter: () => t("shorter"), newer: () => t("newer") };

const idOf = ({ ingress, host, path }: Rule): string => `${ingress} ${host}${path}`;

/** An address below the rule's path shows what its `pathType` does. */
function exampleFor({ host, path, secret }: Rule): string {
  const scheme = secret === undefined ? "http" : "https";
  return `${scheme}://${host.replace("*", "www") || "example.local"}${path.replace(/\/$/, "")}/42`;
}

export default function IngressCloseUp({ words }: FigureProps): VNode {
  const { store, explains } = useView();
  const subject = subjectOf(words);
  const [chosenId, choose] = useState("");
  const all = measureRules(store);
  const own = all.filter(({ ingress }) => !subject || ingress === subject.key);
  const chosen = all.find((rule) => idOf(rule) === chosenId) ?? own.find(({ path }) => path !== "/") ?? own[0];
  const address = words.find((word) => word.includes("://"));
  const visit = useVisit(address ?? (subject && chosen && exampleFor(chosen)), words);
  const door = describeDoor(store, visit && !visit.page?.stopped_by ? visit.url : null);
  const { winner } = door;
  const named = words.filter((word) => !OPTIONS.includes(word) && !/[:=]/.test(word)).map((name) => `default/${name}`);
  // A rule for the customer's own address matters, wherever it leads.
  const isNear = ({ host, path }: Rule) => host === visit?.url?.hostname && visit.url.pathname.startsWith(path);
  const rules = door.rules.filter(
    (rule) => rule === winner || !named.length || named.includes(rule.serviceKey) || isNear(rule),
  );
  const unrouted = named.filter((key) => !rules.some(({ serviceKey }) => serviceKey === key));
  const call = useCall(optionOf(words, "from"), named[0] ?? rules[0]?.serviceKey ?? "");
  const certificate = optionOf(words, "tls");
  const aside = certificate ? (
    <Certificate name={certificate} secret={all.find(({ host }) => host === visit?.url?.hostname)?.secret} />
  ) : (
    words.includes("nginx") && <NginxConfig rules={rules} />
  );
  const shows = {
    ports: store.hasDetails || words.includes("ports"),
    prefixes: !words.includes("plain"),
    rates: !words.includes("plain") && (store.hasDetails || !visit),
  };
  const hasController = !words.includes("plain") || door.isDown;
  const color = winner && colorOf(store, winner.serviceKey);
  const called = rules.findIndex(({ serviceKey }) => serviceKey === call?.service);
  const roads: Road[] = [
    ...rules
      .map((rule, i) => ({ rule, i }))
      .toSorted((a, b) => Number(a.rule === winner) - Number(b.rule === winner))
      .flatMap(({ rule, i }) => [
        ...branchesOf(store, rule, i, door, visit?.page?.responder?.key),
        ...roadsOf(store, rule, i, door, !aside),
      ]),
    ...(call
      ? [{ stops: ["call", `lane ${called}`], color: colorOf(store, call.service), isClosed: call.hasFailed }]
      : []),
    { stops: [STREET, winner ? "customer" : "door"], color: "var(--line2)" },
    // The crowd would walk through a customer who stands in the street.
    ...(visit ? [] : [arrivalsAt(hasController ? "controller" : "door", rules, door)]),
  ];
  const lever = chosen && (
    <Lever
      label={t("pathType of {path}", { path: chosen.path })}
      choices={["Prefix", "Exact"].map((type) => ({
        label: type,
        line: pathTypeCommand(store, chosen, type),
        yaml: `pathType: ${type}`,
        isOn: chosen.path_type === type,
      }))}
    />
  );
  return (
    <Frame {...claimOf(store, door, explains)} spoken={rules.map(speak).join(" ")} part="ingress" lever={lever}>
      <Roads roads={roads} class={styles.ingress}>
        <Ground />
        <div class={styles.visitor}>
          {visit && <Visitor visit={visit} marked={winner && visit.url!.host + winner.path} color={color} />}
        </div>
        <div class={styles.entrance}>
          {hasController && <Controller door={door} />}
          <Stop end="door" />
        </div>
        <div
          class={styles.rules}
          style={{
            "--rows": rules.length + unrouted.length,
            "--others": (call || aside ? 3 : 0) + 1.4 * byHost(rules).length,
          }}
          data-anchor="rules"
          data-down={door.isDown || undefined}
          data-staffed={hasController || undefined}
          data-alone={Boolean(aside) || undefined}
        >
          <Thing names={["ingress"]} class={styles.stall}>
            <Awning />
            <b data-term="ingress">{t("Ingress")}</b>
          </Thing>
          {byHost(rules).map((ofHost) => (
            <Fragment key={ofHost[0].host}>
              <Host rule={ofHost[0]} isMatch={ofHost.includes(winner!)} />
              {ofHost.map((rule) => (
                <Fragment key={idOf(rule)}>
                  <RuleRow
                    rule={rule}
                    index={rules.indexOf(rule)}
                    door={door}
                    shows={shows}
                    onSelect={subject && idOf(rule) !== idOf(chosen) ? () => choose(idOf(rule)) : undefined}
                  />
                  {!aside && (
                    <Destination
                      service={rule.serviceKey}
                      index={rules.indexOf(rule)}
                      hasPorts={shows.ports}
                      isChosen={winner && rule === winner}
                    />
                  )}
                </Fragment>
              ))}
            </Fragment>
          ))}
          {(aside ? [] : unrouted).map((key) => (
            <Fragment key={key}>
              <span class={styles.vacancy}>{t("no rule")}</span>
              <Destination service={key} hasPorts={shows.ports} />
            </Fragment>
          ))}
        </div>
        {aside && <div class={styles.aside}>{aside}</div>}
        {call && (
          <div class={styles.call}>
            <Caller call={call} />
            <Stop end="call" />
          </div>
        )}
      </Roads>
    </Frame>
  );
}

const speak = (rule: Rule): string =>
  t("{address}, {type}, leads to {service}: {traffic}.", {
    address: rule.host + rule.path,
    type: rule.path_type,
    service: rule.service,
    traffic: healthOf(rule).text,
  });

const Awning = (): VNode => (
  <svg viewBox={`0 0 ${10 * STRIPES} 15`} preserveAspectRatio="none" aria-hidden="true">
    {Array.from({ length: STRIPES }, (_, i) => (
      <path key={i} d={`M${5.4 + 8.8 * i} 0h8.8L${10 * (i + 1)} 10a5 5 0 0 1-10 0z`} data-stripe={i % 2} />
    ))}
  </svg>
);

const Controller = ({ door: { controllers, isDown } }: { door: Door }): VNode => (
  <Thing names={["controller"]} end="controller" class={styles.controller} level={isDown && "bad"}>
    <Cube status={isDown ? "gone" : "ok"} count={controllers > CONTROLLERS_MAX ? controllers : 1} />
    {controllers === CONTROLLERS_MAX && <Cube />}
    <span data-term="ingress-controller">
      {t("Ingress controller")} {isDown && <b>{t("stopped")}</b>}
    </span>
  </Thing>
);

function Host({ rule: { host, secret }, isMatch }: { rule: Rule; isMatch: boolean }): VNode {
  const { explains } = useView();
  return (
    <p class={styles.host}>
      <code data-match={isMatch || undefined}>{wrappable(host || "*")}</code>{" "}
      {secret ? (
        <b data-level="ok">HTTPS</b>
      ) : (
        secret === "" && explains && <b data-level="warn">{t("certificate missing")}</b>
      )}
    </p>
  );
}

interface RuleProps {
  rule: Rule;
  index: number;
  door: Door;
  shows: Record<"ports" | "prefixes" | "rates", boolean>;
  /** Makes it the rule that the lever changes. Otherwise, selecting it opens its Ingress's card. */
  onSelect?(): void;
}

/** A Prefix is open at its end, for whole segments. An Exact path ends at a wall. */
function RuleRow({ rule, index, door, shows, onSelect }: RuleProps): VNode {
  const { store, explains } = useView();
  const verdict = door.verdicts.get(rule);
  const hasTwin = door.rules.some((other) => other !== rule && other.host === rule.host && other.path === rule.path);
  const { level, text, brief } = healthOf(rule);
  const rest = rule.path.endsWith("/") || rule.path_type !== "Prefix" ? "…" : "/…";
  const note = verdict && explains && (store.hasDetails || verdict === "newer") && VERDICTS[verdict]?.();
  return (
    <Thing
      {...(onSelect ? { onSelect } : { object: ["Ingress", rule.ingress] })}
      names={[]}
      class={styles.rule}
      isVacant={rule.isIgnored}
      data-verdict={verdict}
      data-matched={verdict === "wins" || undefined}
    >
      <Stop end={`rule ${index}`} class={styles.inlet} />
      <code class={styles.path} data-type={rule.path_type}>
        <b>{wrappable(rule.path)}</b>
        <i aria-hidden="true">{rule.path_type !== "Exact" && rest}</i>
      </code>
      {/* The shape of the path's end says Prefix in a plain picture, and for the rules that the lever doesn't change. */}
      {(rule.path_type !== "Prefix" || store.hasDetails || (shows.prefixes && !onSelect)) && (
        <span data-path-type>{wrappable(rule.path_type)}</span>
      )}
      {note && <em>{note}</em>}
      {(hasTwin || store.hasDetails) && <span>({nameOf(rule.ingress)})</span>}
      {rule.canary !== null && <span>{t("canary {n}%", { n: rule.canary })}</span>}
      {rule.isIgnored && explains && (
        <b data-level="warn">
          {t("no controller for class {name}", { name: store.table("ingress")[rule.ingress].class || "–" })}
        </b>
      )}
      <span class={styles.result}>
        {level === "bad" || level === "warn" ? (
          <b data-level={level}>{brief ?? text}</b>
        ) : (
          shows.rates && <span data-rate>{t("{n}/s", { n: number(rule.rps) })}</span>
        )}
        {shows.ports && <code>:{rule.port}</code>}
        {verdict === "wins" && <i role="img" aria-label={t("match")} />}
      </span>
    </Thing>
  );
}
