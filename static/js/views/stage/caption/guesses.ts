// What the caption says about apps that the lab doesn't know: why they may be failing, and what rests on a guess.

import type { Tables } from "../../../core/rows.ts";
import { type Claim, claim, type Report } from "./claims.ts";

/** The claims that would be false if an unknown app didn't work as guessed. */
const SUCCESSES: Claim["key"][] = ["all-served", "unaffected", "recovered", "others-served", "healthy"];

const rowsOf = (store: Tables) =>
  Object.entries(store.table("guess")).map(([app, row]) => {
    const [ns, kind, name] = app.split("/");
    return { ...row, name, subject: { kind, key: `${ns}/${name}` } };
  });

export const mayCustomersFail = (store: Tables): boolean =>
  Object.values(store.table("guess")).some(({ services, doubts }) => services.length && doubts.length);

/** Report an app that may be failing. One that has customers comes first. */
export function doubted(store: Tables): Report | undefined {
  const rows = rowsOf(store).filter(({ doubts }) => doubts.length);
  const row = rows.find(({ services }) => services.length) ?? rows[0];
  if (!row) return undefined;
  const who = row.services.length ? claim("customers-may-fail") : claim("app-may-fail", { name: row.name });
  const happened = [who, claim("doubt", { reason: row.doubts[0] })];
  return { level: "warn", subject: row.subject, happened, otherwise: [] };
}

/** Return what has to be added to claims that rest on a guess. */
export function caveat(store: Tables, claims: Claim[]): Claim[] {
  const namesOverload = claims.some(({ key }) => key === "overloaded" || key === "survivors-overloaded");
  const overloaded = Object.values(store.table("harm"))
    .filter((harm) => namesOverload && (harm.overloaded || harm.cause === "overloaded"))
    .map(({ service }) => service);
  const served = rowsOf(store).filter(({ services }) => services.length);
  const scaled = claims.find(({ key }) => key === "autoscaled")?.params as { name: string } | undefined;
  const busy = served.find(
    ({ name, services, guessed_rps: n }) =>
      n && (name === scaled?.name || services.some((each) => overloaded.includes(each))),
  );
  if (busy) return [claim("guessed-capacity", { name: busy.name, n: busy.guessed_rps })];
  const names = served.filter((row) => !row.is_described).map(({ name }) => name);
  return names.length && claims.some(({ key }) => SUCCESSES.includes(key)) ? [claim("guessed", { names })] : [];
}
