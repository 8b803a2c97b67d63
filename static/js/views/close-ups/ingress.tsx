// The Ingress's close-up: the rules under the awning, the controller that follows them, and where each one leads.

import { Fragment, type VNode } from "preact";
import { useState } from "preact/hooks";
import { appColor } from "../../cluster/color.ts";
import { wrappable } from "../../cluster/labels.tsx";
import { healthOf } from "../../state/demand.js";
import { RATE_MIN, number, t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { colorOf } from "../figures/kit/traffic.tsx";
import { type FigureProps, isServing, nameOf, optionOf, useView } from "../figures/kit/view.ts";
import { Caller, useCall } from "./caller.tsx";
import { byHost, Certificate, NginxConfig } from "./ingress-asides.tsx";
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
import { Cube } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { Lever } from "./kit/lever.tsx";
import { type Road, Roads, Stop, STREET } from "./kit/roads.tsx";
import { countEndpoints, podsBehind } from "./service-model.ts";
import { subjectOf } from "./subjects.ts";
import { useVisit, Visitor } from "./visitor.tsx";

export const isCloseUp = true;

const OPTIONS = ["plain", "ports", "nginx", "later", "tested"];
const STRIPES = 9;
const ENTRY = [STREET, "door"];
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
  const rules = door.rules.filter((rule) => rule === winner || !named.length || named.includes(rule.serviceKey));
  const unrouted = named.filter((key) => !rules.some(({ serviceKey }) => serviceKey === key));
  const call = useCall(optionOf(words, "from"), named[0] ?? rules[0]?.serviceKey ?? "");
  const certificate = optionOf(words, "tls");
  const aside = certificate ? (
    <Certificate name={certificate} secret={all.find(({ host }) => host === visit?.url?.hostname)?.secret} />
  ) : (
    words.includes("nginx") && <NginxConfig rules={rules} />
  );
  const shows = { ports: store.hasDetails || words.includes("ports"), work: !words.includes("plain") };
  const called = rules.findIndex(({ serviceKey }) => serviceKey === call?.service);
  const roads: Road[] = [
    ...rules.flatMap((rule, i) => roadsOf(rule, door, aside ? "" : `lane ${i}`, colorOf(store, rule.serviceKey))),
    ...(call
      ? [{ stops: ["call", `lane ${called}`], color: colorOf(store, call.service), isClosed: call.hasFailed }]
      : []),
    // Everyone shares the street, so it's drawn over the apps' colors.
    { stops: ENTRY, color: "var(--line2)" },
  ];
  const lever = chosen && (
    <Lever
      label={t("pathType of {path}", { path: chosen.path })}
      choices={["Prefix", "Exact"].map((type) => ({
        label: type,
        line: pathTypeCommand(store, chosen, type),
        yaml: `- {path: ${chosen.path}, pathType: ${type}}`,
        isOn: chosen.path_type === type,
      }))}
    />
  );
  const color = winner && colorOf(store, winner.serviceKey);
  return (
    <Frame {...claimOf(store, door, explains)} spoken={rules.map(speak).join(" ")} part="ingress" lever={lever}>
      <Roads roads={roads} class={styles.ingress}>
        <div class={styles.visitor}>
          {visit && <Visitor visit={visit} marked={winner && visit.url!.host + winner.path} color={color} />}
        </div>
        <div class={styles.entrance}>
          {(shows.work || door.isDown) && <Controller door={door} />}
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
          data-alone={Boolean(aside) || undefined}
        >
          <Thing names={["ingress"]} class={styles.stall}>
            <Awning />
            <b data-term="ingress">{t("Ingress")}</b>
          </Thing>
          {byHost(rules).map((ofHost) => (
            <Fragment key={ofHost[0].host}>
              <Host rule={ofHost[0]} />
              {ofHost.map((rule) => (
                <Fragment key={idOf(rule)}>
                  <RuleRow
                    rule={rule}
                    door={door}
                    shows={shows}
                    onSelect={subject && idOf(rule) !== idOf(chosen) ? () => choose(idOf(rule)) : undefined}
                  />
                  {!aside && (
                    <Destination service={rule.serviceKey} index={rules.indexOf(rule)} hasPorts={shows.ports} />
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

/** Without a `lane`, the rule's Service isn't drawn. */
function roadsOf(rule: Rule, { isDown }: Door, lane: string, color: string): Road[] {
  const stops = isDown || !lane ? ENTRY : [...ENTRY, lane];
  const served = rule.rps - rule.errors;
  return [
    ...(lane ? [{ stops: ["door", lane], color, isClosed: isDown || rule.isIgnored }] : []),
    ...(served >= RATE_MIN ? [{ stops, color, rate: served }] : []),
    ...(rule.errors >= RATE_MIN ? [{ stops, color, rate: rule.errors, fails: true }] : []),
  ];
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
  <Thing names={["controller"]} class={styles.controller} level={isDown && "bad"}>
    <Cube status={isDown ? "gone" : "ok"} count={controllers} />
    <span data-term="ingress-controller">
      {t("Ingress controller")} {isDown && <b>{t("stopped")}</b>}
    </span>
  </Thing>
);

function Host({ rule: { host, secret } }: { rule: Rule }): VNode {
  const { explains } = useView();
  return (
    <p class={styles.host}>
      <code>{wrappable(host || "*")}</code>{" "}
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
  door: Door;
  /** `work` is the controller, and the requests that it handles. */
  shows: { ports: boolean; work: boolean };
  /** Makes it the rule that the lever changes. Otherwise, selecting it opens its Ingress's card. */
  onSelect?(): void;
}

/** A Prefix is open at its end, for whole segments. An Exact path ends at a wall. */
function RuleRow({ rule, door, shows, onSelect }: RuleProps): VNode {
  const { store, explains } = useView();
  const verdict = door.verdicts.get(rule);
  const hasTwin = door.rules.some((other) => other !== rule && other.host === rule.host && other.path === rule.path);
  const { level, text, brief } = healthOf(rule);
  const rest = rule.path.endsWith("/") || rule.path_type !== "Prefix" ? "…" : "/…";
  const note = verdict && explains && VERDICTS[verdict]?.();
  return (
    <Thing
      {...(onSelect ? { onSelect } : { object: ["Ingress", rule.ingress] })}
      names={[]}
      class={styles.rule}
      isVacant={rule.isIgnored}
      data-verdict={verdict}
      data-matched={verdict === "wins" || undefined}
    >
      <code class={styles.path} data-type={rule.path_type}>
        <b>{wrappable(rule.path)}</b>
        <i aria-hidden="true">{rule.path_type !== "Exact" && rest}</i>
      </code>
      <span data-path-type>{wrappable(rule.path_type)}</span>
      {(hasTwin || store.hasDetails) && <span>({nameOf(rule.ingress)})</span>}
      {rule.canary !== null && <span>{t("canary {n}%", { n: rule.canary })}</span>}
      {rule.isIgnored && explains && (
        <b data-level="warn">
          {t("no controller for class {name}", { name: store.table("ingress")[rule.ingress].class || "–" })}
        </b>
      )}
      <span class={styles.result}>
        {note && <em>{note}</em>}
        {level === "bad" || level === "warn" ? (
          <b data-level={level}>{brief ?? text}</b>
        ) : (
          shows.work && <span data-rate>{t("{n}/s", { n: number(rule.rps) })}</span>
        )}
        {shows.ports && <code>:{rule.port}</code>}
        {verdict === "wins" && <i role="img" aria-label={t("match")} />}
      </span>
    </Thing>
  );
}

/** A Service's signpost and its pods, beside the road from a rule. */
function Destination({ service, index, hasPorts }: { service: string; index?: number; hasPorts: boolean }): VNode {
  const { store } = useView();
  const row = store.table("service")[service];
  const pods = podsBehind(store, service);
  const count = row ? countEndpoints(row) : pods.filter(isServing).length;
  const name = store.hasDetails && !service.startsWith("default/") ? service : nameOf(service);
  return (
    <div class={styles.lane} style={{ "--app": colorOf(store, service) }}>
      <Thing
        {...(row ? { object: ["Service", service] } : { names: [`service/${nameOf(service)}`] })}
        class={styles.sign}
        data-missing={!row || undefined}
      >
        <span>
          <b>{wrappable(name)}</b>
          {hasPorts && row && <code>:{row.ports.join(",")}</code>}
        </span>
        {!row && <Stop end={`lane ${index}`} />}
      </Thing>
      {row && <Stop end={`lane ${index}`} />}
      {(count > 0 || pods.length > 0) && (
        <Cube
          names={[`pod/${nameOf(service)}`]}
          status={count ? "ok" : "unready"}
          color={pods.length ? appColor(store, pods[0]) : colorOf(store, service)}
          count={count}
          label={t("Ready pods: {n}", { n: count })}
        />
      )}
    </div>
  );
}
