// The customers' panel, and the controls for their traffic.

import type { VNode } from "preact";
import { entrancesOf, ingressCommand } from "../../../cluster/entrances.ts";
import type { Rows } from "../../../core/rows.ts";
import { failureWords, sumFlows } from "../../../state/calls.js";
import { TrafficLever } from "../../../views/close-ups/traffic-lever.tsx";
import { Customer } from "../../../views/stage/icons.tsx";
import { number, t } from "../../../words.js";
import { ActionButton, Buttons, PanelButton } from "../buttons.tsx";
import { useInspector } from "../context.ts";
import { Emblem, Panel } from "../panel.tsx";
import { Fold, Hint, Row, Section, Status } from "../parts.tsx";

/** The traffic that a new route starts with. One small pod can handle it. */
export const FIRST_RPS = 20;

interface Props {
  name: string;
  route: Rows["route"];
}

export function CustomersPanel(): VNode {
  const { store } = useInspector();
  const routes = Object.entries(store.table("route"));
  const names = entrancesOf(store).map(([route]) => route);
  return (
    <Panel
      title={t("Customers")}
      subtitle={t("Internet")}
      term="internet"
      icon={
        <Emblem color="var(--muted)">
          <Customer mood="idle" />
        </Emblem>
      }
      status={<TrafficStatus routes={routes.map(([, route]) => route)} />}
      actions={
        <>
          <OpenApp url={names[0] && `http://${names[0]}`} />
          <FollowRequest request={{}} />
        </>
      }
      about={t(
        "Customers are outside the cluster. Their requests reach a load balancer, which passes them to an ingress controller.",
      )}
    >
      <Rates routes={routes} names={names} />
      {!names.length && <Entrances />}
    </Panel>
  );
}

/** Without a rule that leads to an app, customers have nowhere to go. */
function Entrances(): VNode {
  const { store } = useInspector();
  const services = Object.entries(store.table("service")).filter(([, row]) => !row.system && row.endpoints?.length);
  return (
    <>
      <Hint>{t("Customers need an Ingress rule that leads to your app’s Service.")}</Hint>
      <Buttons>
        {services.map(([key, row]) => {
          const argv = ingressCommand(row);
          return (
            <ActionButton
              key={key}
              label={t("Add an Ingress for {name}", { name: row.name })}
              command={argv.join(" ")}
              body={{ do: "kubectl", argv, files: {} }}
            />
          );
        })}
      </Buttons>
    </>
  );
}

export function TrafficStatus({ routes }: { routes: Rows["route"][] }): VNode {
  const flow = sumFlows(routes);
  if (flow.isFailing) return <Status level="bad">{failureWords(flow)}</Status>;
  return (
    <Status level={flow.rps ? "ok" : ""}>
      {flow.rps ? t("{n} requests/s", { n: number(flow.rps) }) : t("No traffic right now")}
    </Status>
  );
}

export function OpenApp({ url }: { url?: string }): VNode | null {
  const { actions } = useInspector();
  return actions.openApp ? (
    <PanelButton disabled={!url} onClick={() => actions.openApp!(url!)}>
      {t("Open app")}
    </PanelButton>
  ) : null;
}

export function FollowRequest({ request }: { request?: { url?: string; from?: string } }): VNode | null {
  const { store, actions } = useInspector();
  return store.isProtected ? null : (
    <PanelButton disabled={store.isPast || !request} onClick={() => actions.trace(request)}>
      {t("Follow a request")}
    </PanelButton>
  );
}

export function TrafficFold({ routes }: { routes: [string, Rows["route"]][] }): VNode | null {
  return routes.length ? (
    <Fold name="traffic" title={t("Customer traffic")}>
      <Rates routes={routes} names={routes.map(([name]) => name)} />
    </Fold>
  ) : null;
}

/** `names` may also have routes that nobody has visited yet. */
function Rates({ routes, names }: { routes: [string, Rows["route"]][]; names: string[] }): VNode {
  const { store, actions } = useInspector();
  return (
    <>
      {names.map((name) => (
        <div key={name} data-route={name}>
          <Row>{name}</Row>
          <TrafficLever store={store} route={name} send={(command, place) => actions.command(command, place)} />
        </div>
      ))}
      {routes.length > 0 && (
        <Fold name="patterns" title={t("Load patterns")}>
          {routes.map(([name, route]) => (
            <Patterns key={name} name={name} route={route} />
          ))}
        </Fold>
      )}
    </>
  );
}

const load = (route: string, rps: number, keeps: boolean) => ({ do: "load", route, rps, ...(keeps && { keeps }) });

function Patterns({ name, route: { rps: milliRps, keeps } }: Props): VNode {
  const rps = milliRps / 1000;
  const peak = Math.max(100, rps * 2);
  const pattern = (shape: string, minutes: number) => ({
    command: `load ${peak}/s ${name} --${shape}=${minutes}m`,
    body: { ...load(name, peak, keeps), shape, over_s: minutes * 60 },
  });
  return (
    <Section title={name}>
      <Buttons>
        <ActionButton label={t("Double for 1 minute")} {...pattern("spike", 1)} />
        <ActionButton label={t("Double over 5 minutes")} {...pattern("ramp", 5)} />
        <ActionButton label={t("Double, then return to normal, every 10 minutes")} {...pattern("wave", 10)} />
        <ActionButton
          label={keeps ? t("Use a new connection per request") : t("Keep connections open")}
          command={`load ${rps}/s ${name}${keeps ? "" : " --keep"}`}
          body={load(name, rps, !keeps)}
        />
      </Buttons>
      {keeps && (
        <Hint>
          {t(
            "Customers keep WebSockets open, so a new pod gets no requests until someone reconnects. With HTTP keep-alive, the ingress controller would still balance each request.",
          )}
        </Hint>
      )}
    </Section>
  );
}
