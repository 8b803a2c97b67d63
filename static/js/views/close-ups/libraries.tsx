// Apps plug into their libraries. Each version has its own shape, so the wrong one doesn't fit.

import type { VNode } from "preact";
import { t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { Crate, Plate } from "./kit/art.tsx";
import type { Tenant } from "./machine-model.ts";
import { AppWindow } from "./machine-tenants.tsx";
import styles from "./machine.module.css";

const VERSIONS = [
  { color: "var(--l-2)", shape: "polygon(0 0, 100% 0, 50% 100%)" },
  { color: "var(--l-0)", shape: "ellipse(50% 100% at 50% 0)" },
  { color: "var(--l-4)", shape: "inset(0 18%)" },
];

function versionStyle(version: string): Record<string, string> {
  const { color, shape } = VERSIONS[Number.parseInt(version, 10) % VERSIONS.length] ?? VERSIONS[1];
  return { "--tone": color, "--shape": shape };
}

export function Libraries({ containers }: { containers: Tenant[] }): VNode {
  const apps = containers.filter(({ libraries }) => libraries?.length);
  const libraries = apps.flatMap((app) => app.libraries!);
  const shared = new Map(libraries.filter((each) => each.is_shared).map(({ name, found }) => [name, found]));
  return (
    <>
      <div class={styles.wall} style={{ "--count": 3 }} data-plugs>
        {apps.map((app) => (
          <App key={app.object[1]} app={app} />
        ))}
      </div>
      {[...shared].map(([name, version]) => (
        <Library key={name} name={name} version={version} />
      ))}
    </>
  );
}

function App({ app: { object, app, color, status, label, libraries = [] } }: { app: Tenant }): VNode {
  const own = libraries.filter((each) => !each.is_shared);
  const { name, required, found } = own[0] ?? libraries[0];
  const Walls = own.length ? Crate : Thing;
  const isRunning = status === "ok";
  return (
    <Walls class={styles.plugged} {...(own.length > 0 && { color })}>
      {own.length > 0 && <Plate>{t("container")}</Plate>}
      <AppWindow object={object} color={color} label={label} data-phase={status} data-idle={!isRunning || undefined}>
        <b>{app}</b>
        {!isRunning && <small data-level="bad">{status === "bad" ? t("can’t start") : t("stopped")}</small>}
        {(!own.length || !isRunning) && <small>{t("needs {library}", { library: `${name}\u00a0${required}` })}</small>}
      </AppWindow>
      <i class={styles.plug} style={versionStyle(required)} data-fits={required === found} />
      <i class={styles.socket} style={versionStyle(found)} />
      {own.map((each) => (
        <Library key={each.name} name={each.name} version={each.found} />
      ))}
    </Walls>
  );
}

const Library = ({ name, version }: { name: string; version: string }): VNode => (
  <b class={styles.library} style={versionStyle(version)} data-library>
    {name} {version}
  </b>
);
