// The customers, the Ingress and the Services.

import type { VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { number, t } from "../../words.js";
import { Customer } from "./icons.tsx";
import type { Customers, Hop, Service, Traffic } from "./model/scene.ts";
import { crowdOf, figuresPerSecond } from "./motion/streams.ts";
import { Lines, say, thingProps } from "./parts.tsx";
import { Awning, Tree } from "./scenery.tsx";
import styles from "./traffic.module.css";
import type { View } from "./view.ts";

export function TrafficView({
  view,
  traffic: { customers, ingress, services, hasHeadings },
  form,
  isPlain,
}: {
  view: View;
  traffic: Traffic;
  form: "row" | "column" | "strip";
  /** Whether requests are drawn as dots. It's left out where they aren't drawn at all. */
  isPlain?: boolean;
}): VNode {
  const list = (heading: string, some: Service[]) =>
    some.length > 0 && (
      <>
        {hasHeadings && <small data-term="service">{heading}</small>}
        {some.map((service, i) => (
          <ServiceView
            key={service.key}
            view={view}
            service={service}
            next={some[i + 1]}
            hasPost={isPlain !== undefined}
          />
        ))}
      </>
    );
  const inside = services.filter(({ entrance }) => entrance === "inside");
  const outside = services.filter((service) => !inside.includes(service));
  return (
    <div role="group" aria-label={t("Traffic")} class={styles.traffic} data-part="traffic" data-form={form}>
      {form === "row" && isPlain === false && [0, 1, 2].map((i) => <Tree key={i} />)}
      {customers && <CustomersView view={view} customers={customers} isPlain={isPlain} />}
      {ingress && <IngressView view={view} ingress={ingress} />}
      {services.length > 0 && (
        <div class={styles.services}>
          {list(t("Services"), outside)}
          {list(outside.length ? t("Inside only") : t("Services"), inside)}
        </div>
      )}
    </div>
  );
}

const MOODS = { "": "idle", ok: "happy", warn: "waiting", bad: "angry" } as const;

/** Where no requests are drawn, one customer stands for them all. */
function CustomersView({ view, customers, isPlain }: { view: View; customers: Customers; isPlain?: boolean }): VNode {
  const { rps, level = "" } = customers;
  const n =
    isPlain !== undefined &&
    rps > 0 &&
    number(Math.max(1, Math.round(rps / figuresPerSecond(crowdOf(view) * rps, isPlain))));
  return (
    <Box
      {...thingProps(view, customers)}
      class={styles.customers}
      data-card="customers"
      data-more={
        n ? t("Each one that you see stands for about {n} requests. Failures are drawn more often.", { n }) : undefined
      }
    >
      {isPlain === undefined ? (
        <span class={styles.emblem} aria-hidden="true">
          <Customer mood={MOODS[level]} />
        </span>
      ) : (
        <span class={styles.street} data-end="street" />
      )}
      <span class={styles.label}>
        <Lines view={view} lines={customers.lines} />
      </span>
    </Box>
  );
}

function IngressView({ view, ingress }: { view: View; ingress: Hop }): VNode {
  return (
    <Box
      {...thingProps(view, ingress)}
      class={styles.ingress}
      data-card={ingress.key}
      data-level={ingress.level || undefined}
      title={ingress.name}
      // On a phone, its label would push the power buttons down for the few seconds that one controller fails.
      data-quiet={
        ingress.badge?.term !== "no-controller" && !ingress.details.length && ingress.light !== "dark" ? "" : undefined
      }
    >
      <span data-end={ingress.key}>
        <Awning />
      </span>
      <span class={styles.label}>
        <Lines
          view={view}
          lines={[[{ text: ingress.name, look: "title" }], ingress.badge ? [ingress.badge] : [], ingress.details]}
        />
      </span>
    </Box>
  );
}

interface ServiceProps {
  view: View;
  service: Hop;
  next?: Hop;
  hasPost?: boolean;
}

export function ServiceView({ view, service, next, hasPost }: ServiceProps): VNode {
  const { key, name, badge, details, color, level, isMissing } = service;
  return (
    <div class={styles.place} data-repeats={(badge && badge.text === next?.badge?.text) || undefined}>
      <Box
        {...thingProps(view, service)}
        class={styles.sign}
        style={{ "--app": color }}
        data-card={key}
        data-end={`service ${key}`}
        data-missing={isMissing || undefined}
        data-level={level || undefined}
      >
        <b>{name}</b>{" "}
        {badge && (
          <em data-badge data-term={badge.term}>
            {say(view, badge.text)}
          </em>
        )}
      </Box>
      {hasPost && <i class={styles.post} data-end={`post ${key}`} />}
      <Lines view={view} lines={[details]} />
    </div>
  );
}
