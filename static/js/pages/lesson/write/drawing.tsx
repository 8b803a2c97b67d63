// Draws an outline. Whatever the file would make is dashed, and whatever is missing or doesn't match is amber.

import type { VNode } from "preact";
import { appColor } from "../../../cluster/color.ts";
import type { Tables } from "../../../core/rows.ts";
import { Cube, Icon } from "../../../views/stage/icons.tsx";
import { many, number, t } from "../../../words.js";
import styles from "./drawing.module.css";
import type { Ingress, Labels, Outline, Service, Workload } from "./outline.ts";
import { type PodGroup, allServices, hasLabels, labelTexts, missesPort, podGroups, selects } from "./reach.ts";

const PODS_MAX = 4;

type Scene = {
  pods: PodGroup[];
  services: Service[];
  names: string[];
  tint(app: string, ns: string): Record<string, string>;
};

const nameOrGap = (name: string) => name || <mark>{t("no name")}</mark>;
const labelList = (labels: Labels) => (
  <span class={styles.labels}>
    {labelTexts(labels).map((label) => (
      <code key={label}>{label}</code>
    ))}
  </span>
);

/** Pods that a Service wouldn't reach are only drawn if their app is among `names`. */
export function Drawing({ outline, store, names }: { outline: Outline; store: Tables; names: string[] }): VNode {
  const scene: Scene = {
    names,
    pods: podGroups(store, outline),
    services: allServices(store, outline),
    tint: (app, ns) => ({ "--app": appColor(store, { app, ns }) }),
  };
  return (
    <div class={styles.drawing}>
      {outline.ingresses.map((each) => drawIngress(each, scene))}
      {outline.services.map((each) => drawService(each, scene))}
      {outline.workloads.map((each) => drawWorkload(each, scene))}
    </div>
  );
}

function drawWorkload(workload: Workload, scene: Scene): VNode {
  const { kind, name, count, labels, selector } = workload;
  if (kind === "Pod") return drawPod(workload, scene);
  return (
    <div class={styles.object}>
      <p>
        <b>
          {kind} {nameOrGap(name)}
        </b>
        {count !== null && <span>{many("{n} pod", "{n} pods", count)}</span>}
      </p>
      {!hasLabels(labels, selector) && (
        <p>
          <mark>{t("No pod matches")}</mark>
          {labelList(selector)}
        </p>
      )}
      {Array.from({ length: Math.min(count ?? 1, PODS_MAX) }, () => drawPod(workload, scene))}
      {count !== null && count > PODS_MAX && (
        <p>
          <span>+{number(count - PODS_MAX)}</span>
        </p>
      )}
    </div>
  );
}

function drawPod({ kind, name, ns, labels, containers }: Workload, { tint }: Scene): VNode {
  return (
    <div class={styles.pod} style={tint(name, ns)} data-planned="pod">
      <p>
        <Cube />
        <b>Pod {kind === "Pod" && nameOrGap(name)}</b>
        {labelList(labels)}
      </p>
      <ul>
        {containers.map((each, index) => (
          <li key={index} data-planned="container" data-wrong={!each.name || undefined}>
            <span>
              {each.isInit && "init: "}
              {nameOrGap(each.name)}
            </span>
            <span title={each.image}>{each.image.split("/").at(-1) || <mark>{t("no image")}</mark>}</span>
            {each.mounts.map((path) => (
              <span key={path}>
                <Icon name="disk" /> {path}
              </span>
            ))}
          </li>
        ))}
        {!containers.length && (
          <li>
            <mark>{t("no container")}</mark>
          </li>
        )}
      </ul>
    </div>
  );
}

function drawService(service: Service, scene: Scene): VNode {
  const { name, ns, ports } = service;
  return (
    <div>
      <p class={styles.pill} style={scene.tint(name, ns)} data-planned="service">
        <Icon name="signpost" />
        <b>{nameOrGap(name)}</b>
        {ports.map(({ port, target }) => (
          <code key={port}>
            :{port || "?"} → :{target || "?"}
          </code>
        ))}
      </p>
      {drawEndpoints(service, scene)}
      <ul class={styles.others} aria-label={t("Pods that it wouldn’t reach")}>
        {scene.pods
          .filter((each) => each.ns === ns && scene.names.includes(each.app) && !selects(service, each))
          .map((each) => drawGroup(each, scene))}
      </ul>
    </div>
  );
}

function drawEndpoints(service: Service, scene: Scene, hasDetails = true): VNode {
  const reached = scene.pods.filter((each) => selects(service, each));
  return (
    <ul class={styles.wired} aria-label={t("Pods that it would reach")}>
      {reached.map((each) => drawGroup(hasDetails ? each : { ...each, labels: {}, ports: [] }, scene, service))}
      {!reached.length && (
        <li>
          <p>
            <mark>{t("No pod matches")}</mark>
            {labelList(service.selector)}
          </p>
        </li>
      )}
    </ul>
  );
}

function drawGroup({ app, ns, labels, ports, count }: PodGroup, { tint }: Scene, service?: Service): VNode {
  const isRefused = service?.ports.some(({ target }) => missesPort(target, ports));
  return (
    <li style={tint(app, ns)}>
      <p class={styles.tile}>
        <Cube />
        <b>
          {app}
          {count > 1 && ` ×${number(count)}`}
        </b>
        {ports.length > 0 && (
          <code data-wrong={isRefused || undefined}>
            {isRefused && "≠ "}:{ports.join(" :")}
          </code>
        )}
        {labelList(labels)}
      </p>
    </li>
  );
}

function drawIngress({ name, ns, routes }: Ingress, scene: Scene): VNode {
  return (
    <div class={styles.object}>
      <p>
        <Icon name="door" />
        <b>Ingress {nameOrGap(name)}</b>
      </p>
      {routes.map((route, index) => {
        const service = scene.services.find((each) => each.name === route.service && each.ns === ns);
        const isRefused =
          service &&
          missesPort(
            route.port,
            service.ports.map(({ port }) => port),
          );
        return (
          <div key={index} data-planned="route">
            <p>
              <code>{route.address || "?"}</code>
            </p>
            <ul class={styles.wired}>
              <li>
                <p class={styles.pill} style={scene.tint(route.service, ns)}>
                  <Icon name="signpost" />
                  <b>{nameOrGap(route.service)}</b>
                  {route.port && <code>:{route.port}</code>}
                </p>
                {service && !isRefused
                  ? drawEndpoints(service, scene, false)
                  : route.service && (
                      <ul class={styles.wired}>
                        <li>
                          <p>
                            <mark>{t("Reaches no pod")}</mark>
                          </p>
                        </li>
                      </ul>
                    )}
              </li>
            </ul>
          </div>
        );
      })}
    </div>
  );
}
