// The panels for an Ingress, an HTTPRoute and a Gateway.

import type { VNode } from "preact";
import { codeList, sentence } from "../../../cluster/sentence.tsx";
import { splitKey } from "../../../state/commands.js";
import { routesInto } from "../../../state/ingresses.js";
import { Icon } from "../../../views/stage/icons.tsx";
import { many, number, t } from "../../../words.js";
import { ActionButton, PanelButton } from "../buttons.tsx";
import { type ApiObject, type Target, useDetail, useInspector } from "../context.ts";
import { Emblem } from "../panel.tsx";
import { Fact, Facts, Hint, KindLink, Link, Note, Row, Section, Status } from "../parts.tsx";
import { ResourcePanel } from "../resource-panel.tsx";
import { FIRST_RPS, OpenApp, TrafficFold, TrafficStatus } from "./traffic.tsx";

interface Rule {
  host: string;
  path: string;
  path_type?: string;
  headers?: string[];
  url?: string;
  backends: { key: string; exists: boolean; port?: number | string; percent?: number | null }[];
}

/** Customers can't be sent to a wildcard host or a regular expression. */
const PLAIN_ROUTE = /^[\w.-]+\/[\w./-]*$/;

const Door = () => (
  <Emblem>
    <Icon name="door" />
  </Emblem>
);

export function IngressPanel({ kind, id }: Target): VNode {
  const { store } = useInspector();
  const row = store.table("ingress")[id];
  const rules: Rule[] =
    useDetail<{ network: { rules: Rule[] } }>().network?.rules ??
    row.rules.map((rule) => ({
      ...rule,
      backends: rule.service ? [{ key: `${splitKey(id)[0]}/${rule.service}`, exists: true }] : [],
    }));
  const routes = Object.entries(store.table("route"));
  const unvisited = row.rules
    .map(({ host, path }) => host + path)
    .filter((route) => row.served && PLAIN_ROUTE.test(route) && !store.table("route")[route]);
  return (
    <ResourcePanel
      kind={kind}
      id={id}
      term="ingress"
      icon={<Door />}
      status={<TrafficStatus routes={routesInto(store, id)} />}
      cause={
        <>
          {!row.served && !store.isProtected && (
            <Note level="bad">
              {t("No ingress controller in this lab handles this Ingress class, so customers get a 404.")}
            </Note>
          )}
          {row.canary !== null && (
            <Note>
              {t("This is a canary. It receives {n}% of another Ingress’s requests.", { n: number(row.canary) })}
            </Note>
          )}
        </>
      }
      actions={
        <>
          <OpenApp url={rules[0]?.url} />
          {unvisited.map((route) => (
            <ActionButton
              label={t("Send customers to {route}", { route })}
              command={`load ${FIRST_RPS}/s ${route}`}
              body={{ do: "load", route, rps: FIRST_RPS }}
            />
          ))}
        </>
      }
      about={t(
        "An Ingress is a list of routing rules. The ingress controller reads them, and sends each request straight to one of the Service’s pods.",
      )}
      details={
        <Facts>
          <Fact name={t("Ingress class")}>{row.class}</Fact>
          <Fact name="TLS">
            {Object.entries(row.tls).map(([host, secret]) => (
              <p>
                {secret
                  ? t("https://{host} uses the certificate in the {secret} Secret.", { host, secret })
                  : t("https://{host} uses the ingress controller’s fake certificate, so browsers show a warning.", {
                      host,
                    })}
              </p>
            ))}
          </Fact>
        </Facts>
      }
    >
      <Rules rules={rules} />
      <TrafficFold routes={routes} />
    </ResourcePanel>
  );
}

function Rules({ rules }: { rules: Rule[] }): VNode {
  const { store, actions } = useInspector();
  return (
    <Section title={t("Rules")}>
      {rules.map(({ host, path, path_type: type, headers = [], url, backends }) => {
        const label = type === "defaultBackend" ? t("Any other request") : `${host || "*"}${path}`;
        return (
          <Row>
            <div>
              <b>{label}</b> {type !== "defaultBackend" && <span data-level="">{type}</span>}
              {headers.length > 0 && (
                <Hint>{sentence(t("With the header {headers}"), { headers: codeList(headers) })}</Hint>
              )}
              {backends.map(({ key, port, percent, exists }) => (
                <Hint>
                  → <Link kind="Service" id={key} />
                  {port ? `:${port}` : ""}
                  {typeof percent === "number" && ` · ${percent}%`}{" "}
                  {!exists && !store.isProtected && <span data-level="bad">{t("This Service doesn’t exist.")}</span>}
                </Hint>
              ))}
            </div>
            {!store.isProtected && (
              <PanelButton
                disabled={!url}
                aria-label={t("Follow a request to {rule}", { rule: label })}
                onClick={() => actions.trace({ url })}
              >
                {t("Follow")}
              </PanelButton>
            )}
          </Row>
        );
      })}
    </Section>
  );
}

export function RoutePanel({ kind, id }: Target): VNode {
  const { store } = useInspector();
  const { network } = useDetail<{
    network: { rules: Rule[]; gateways?: { key: string; exists: boolean; accepts: boolean }[] };
  }>();
  const attachments = network?.gateways?.map(({ key, exists, accepts }) => {
    const gateway = exists ? <Link kind="Gateway" id={key} /> : <code>{key}</code>;
    if (accepts) return <p>{sentence(t("It’s attached to the {gateway} Gateway."), { gateway })}</p>;
    return (
      <Note level="bad">
        {sentence(
          exists
            ? t("The {gateway} Gateway doesn’t accept this route. Check its class, hostnames and allowed namespaces.")
            : t("It refers to the {gateway} Gateway, which doesn’t exist."),
          { gateway },
        )}
      </Note>
    );
  });
  return (
    <ResourcePanel
      kind={kind}
      id={id}
      icon={<Door />}
      cause={
        !store.isProtected &&
        (attachments?.length === 0 ? (
          <Note level="bad">{sentence(t("It names no Gateway in `parentRefs`, so it has no effect."))}</Note>
        ) : (
          attachments
        ))
      }
      actions={<OpenApp url={network?.rules[0]?.url} />}
      about={t(
        "An HTTPRoute is a list of routing rules, like an Ingress. It only takes effect once a Gateway accepts it.",
      )}
    >
      {network && <Rules rules={network.rules} />}
    </ResourcePanel>
  );
}

interface GatewayDetail {
  network: { served?: boolean; routes: string[] };
  object: ApiObject<
    { gatewayClassName: string; listeners?: { protocol: string; port: number; hostname?: string }[] },
    { addresses?: { value: string }[] }
  >;
}

export function GatewayPanel({ kind, id }: Target): VNode {
  const { store } = useInspector();
  const { network, object } = useDetail<GatewayDetail>();
  const name = object?.spec.gatewayClassName;
  return (
    <ResourcePanel
      kind={kind}
      id={id}
      icon={<Door />}
      status={
        network && (
          <Status level={network.served !== false && network.routes.length ? "ok" : "warn"}>
            {many("{n} attached route", "{n} attached routes", network.routes.length)}
          </Status>
        )
      }
      cause={
        network &&
        !store.isProtected &&
        (network.served ? (
          !network.routes.length && <Note level="warn">{t("Requests get a 404 until you attach an HTTPRoute.")}</Note>
        ) : (
          <Note level="bad">
            {sentence(t("No controller in this lab handles the `{name}` class, so this Gateway has no address."), {
              name,
            })}
          </Note>
        ))
      }
      about={t(
        "A Gateway is an entry point to the cluster. Its listeners accept requests, and the HTTPRoutes attached to it decide where they go.",
      )}
      details={
        <Facts>
          <Fact name={t("Gateway class")}>{name}</Fact>
          <Fact name={t("IP address")}>{object?.status?.addresses?.[0]?.value}</Fact>
          <Fact name={t("Listeners")}>
            {object?.spec.listeners?.map(({ protocol, port, hostname }) => (
              <p>
                {protocol} {port} · {hostname || t("Any host")}
              </p>
            ))}
          </Fact>
        </Facts>
      }
    >
      {network?.routes.map((key) => (
        <KindLink to={{ kind: "HTTPRoute", key }} />
      ))}
    </ResourcePanel>
  );
}
