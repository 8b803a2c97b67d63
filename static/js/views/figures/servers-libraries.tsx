// Apps plug into their libraries. Each version has its own shape, so the wrong one doesn't fit.

import type { VNode } from "preact";
import { classes } from "../../cluster/box.tsx";
import { t } from "../../words.js";
import { Container, type KeyedContainer } from "./container.tsx";
import { Card, Note } from "./kit/parts.tsx";
import styles from "./servers.module.css";

const VERSIONS = [
  { color: "var(--l-2)", shape: "polygon(0 0, 100% 0, 50% 100%)" },
  { color: "var(--l-0)", shape: "ellipse(50% 100% at 50% 0)" },
  { color: "var(--l-4)", shape: "inset(0 18%)" },
];

function versionStyle(version: string): Record<string, string> {
  const { color, shape } = VERSIONS[Number.parseInt(version, 10) % VERSIONS.length] ?? VERSIONS[1];
  return { "--tone": color, "--shape": shape };
}

export function Libraries({ containers }: { containers: KeyedContainer[] }): VNode {
  const apps = containers.filter((row) => row.libraries?.length);
  const shared = new Map(
    apps
      .flatMap((row) => row.libraries!)
      .filter((each) => each.is_shared)
      .map((each) => [each.name, each.found]),
  );
  return (
    <div class={styles.floors}>
      <div class={styles.apps}>
        {apps.map((row) => (
          <App key={row.key} row={row} />
        ))}
        {!apps.length && <Card isVacant>{t("no containers")}</Card>}
      </div>
      {[...shared].map(([name, version]) => (
        <Library key={name} name={name} version={version} isShared />
      ))}
    </div>
  );
}

function App({ row }: { row: KeyedContainer }): VNode {
  const libraries = row.libraries!;
  const own = libraries.filter((each) => !each.is_shared);
  const { required, found } = own[0] ?? libraries[0];
  return (
    <div class={classes(styles.app, own.length && styles.walled)}>
      {own.length > 0 && <Note>{t("container")}</Note>}
      <Container
        row={row}
        name={row.app}
        {...(!row.alive && (row.exit_code ? { status: "bad", badge: t("can’t start") } : { badge: t("stopped") }))}
      >
        {libraries
          .filter((each) => each.is_shared || !row.alive)
          .map((each) => (
            <Note key={each.name}>{t("needs {library}", { library: `${each.name}\u00a0${each.required}` })}</Note>
          ))}
      </Container>
      <i class={styles.plug} style={versionStyle(required)} data-fits={required === found} />
      <i class={styles.socket} style={versionStyle(found)} />
      {own.map((each) => (
        <Library key={each.name} name={each.name} version={each.found} />
      ))}
    </div>
  );
}

const Library = ({ name, version, isShared }: { name: string; version: string; isShared?: boolean }): VNode => (
  <div class={styles.library} style={versionStyle(version)} data-library>
    <b>
      {name} {version}
    </b>{" "}
    {isShared && <span>{t("shared by all apps")}</span>}
  </div>
);
