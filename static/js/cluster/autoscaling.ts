// Explains an autoscaler's numbers.

import type { MetricSum } from "../core/rows.ts";
import { many, number } from "../words.js";

/** Say why the formula's usage differs from the measured one, which kubectl and the picture show. */
export function describeAssumption({ measured, used, missing, unready, percent }: MetricSum): string {
  const amount = (value: number) => (percent ? `${value}%` : number(value / 1000));
  const params = { measured: amount(measured), used: amount(used) };
  return used < measured
    ? many(
        "Measured: {measured}. {n} pod without metrics counts as idle, which makes it {used}.",
        "Measured: {measured}. {n} pods without metrics count as idle, which makes it {used}.",
        missing + unready,
        params,
      )
    : many(
        "Measured: {measured}. {n} pod without metrics counts as busy, which makes it {used}.",
        "Measured: {measured}. {n} pods without metrics count as busy, which makes it {used}.",
        missing,
        params,
      );
}
