// Numbers the values that a Secret has had, so that each keeps its color. The page never gets the values themselves.

export interface Copy {
  id: string;
  isOld: boolean;
}

export interface Versions {
  secret: number;
  /** The version of each copy, by its ID. */
  copies: Record<string, number>;
}

/** A copy never changes, so when one turns old, it's the Secret that has a new version. */
export function followVersions(copies: Copy[], last: Versions = { secret: 0, copies: {} }): Versions {
  const old = copies.filter(({ isOld }) => isOld).map(({ id }) => last.copies[id] ?? 0);
  const current = copies.filter(({ isOld }) => !isOld).flatMap(({ id }) => last.copies[id] ?? []);
  const secret = [...current, last.secret].find((version) => !old.includes(version)) ?? Math.max(...old) + 1;
  return {
    secret,
    copies: Object.fromEntries(copies.map(({ id, isOld }) => [id, isOld ? (last.copies[id] ?? 0) : secret])),
  };
}
