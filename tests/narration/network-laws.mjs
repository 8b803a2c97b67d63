// The laws of a Service's and the Ingress's close-ups. They have the same form as those in laws.mjs.

import * as ingress from "../../static/js/views/close-ups/ingress-model.ts";
import * as service from "../../static/js/views/close-ups/service-model.ts";

const nameOf = (key) => key.split("/").at(-1);
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
const isNear = (shown, real) => Math.abs(shown - real) <= 1 + real / 100;
const storeOf = (tables) => ({ table: (name) => tables[name] ?? {} });
const changeRows = (tables, name, change) => ({
  tables: { ...tables, [name]: Object.fromEntries(Object.entries(tables[name] ?? {}).map(([key, row]) => [key, { ...row, ...change(row) }])) },
});
/** A large lab doesn't list its healthy pods, and without a quorum the API can't be asked. */
const servicesOf = ({ tables, truth }) =>
  tables.tile || !truth.writes ? [] : Object.keys(tables.service ?? {}).filter((key) => key.startsWith("default/") && truth.lists[nameOf(key)]?.selector);

export const NETWORK_LAWS = {
  "a Service's close-up has a road to exactly its ready endpoints": {
    *check(screen) {
      const store = storeOf(screen.tables);
      for (const key of servicesOf(screen)) {
        const groups = service.floorsOf(store, key, service.podsBehind(store, key)).flatMap((floor) => floor.groups);
        const drawn = groups.filter(({ verdict }) => verdict === "endpoint").flatMap(({ pods }) => pods.map((pod) => pod.key));
        const real = screen.truth.lists[nameOf(key)].pods.filter((pod) => screen.tables.pod[pod]);
        yield [key, String(drawn.sort()) === String(real.toSorted())];
      }
    },
    plant: ({ tables }) => changeRows(tables, "service", ({ endpoints }) => ({ endpoints: endpoints?.slice(1) })),
  },
  "a Service's close-up counts its pods, and names their label": {
    *check(screen) {
      for (const key of servicesOf(screen)) {
        const { claim } = service.claimOf(storeOf(screen.tables), key, true);
        const { pods, selector } = screen.truth.lists[nameOf(key)];
        // The director may still be holding a new pod back.
        const unready = screen.truth.pods.filter((pod) => screen.tables.pod[pod.key] && pod.services.includes(nameOf(key)) && (!pod.ready || pod.deleted));
        const [, count] = claim.match(/leads to (?:the )?(\d+)/) ?? [];
        const [, label] = claim.match(/labeled (\S+?)(?:[.,]$|, | is)/) ?? [];
        const [, skipped] = claim.match(/^(\d+) pods? ha/) ?? [];
        if (count) yield [`${key} count`, Number(count) === pods.length];
        if (label) yield [`${key} label`, label === selector];
        if (skipped && unready.length) yield [`${key} skipped`, Number(skipped) === unready.length];
        if (/no pod/i.test(claim)) yield [`${key} none`, pods.length === 0];
      }
    },
    plant: ({ tables }) => changeRows(tables, "service", () => ({ endpoints: [] })),
  },
  "the Ingress's close-up picks the Service that an address really gets, and measures each rule": {
    *check({ tables, truth }) {
      const store = storeOf(tables);
      const routes = truth.routes.filter(({ name, service }) => service && tables.route?.[name] && tables.route[name].gateway === undefined);
      for (const { name, service: real } of routes) {
        const { winner, isDown, rules } = ingress.describeDoor(store, new URL(`http://${name}`));
        const rps = sum(routes.filter((each) => each.service === real).map((each) => each.rps));
        if (isDown) yield [`${name} is down`, truth.routes.every(({ rps, failed }) => isNear(failed, rps))];
        else yield [name, winner?.service === real && isNear(sum(rules.filter((rule) => rule.service === real).map((rule) => rule.rps)), rps)];
      }
    },
    plant: ({ tables }) => changeRows(tables, "ingress", ({ rules }) => ({ rules: rules.map((rule) => ({ ...rule, path: "/" })) })),
  },
};
