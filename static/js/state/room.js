// What a node has left for pods, in numbers that can be added up: CPU in processor cores, memory in GiB.
//
// What pods have reserved counts, not what they use. What is left is rounded down and what is asked for
// up, so that no text says that something fits which does not.

import { t } from "../words.js";

const CORE = 1_000;
const GIB = 2 ** 30;

const cores = (value, round) => round(value / (CORE / 100)) / 100;
const gibibytes = (value, round) => round((value / GIB) * 10) / 10;

/**
 * Say what a pod needs beside what the node has that has most left; a pod that is larger than any machine
 * is compared with a whole one.
 * @param {"CPU" | "MEM"} what
 */
export function shortage(what, { asked, free, size }) {
  const isLarger = asked > size;
  if (what === "CPU") {
    const needed = cores(asked, Math.ceil);
    return isLarger
      ? t("{needed} CPU needed, {size} per node", { needed, size: cores(size, Math.floor) })
      : t("{needed} CPU needed, {free} free", { needed, free: cores(free, Math.floor) });
  }
  const needed = gibibytes(asked, Math.ceil);
  return isLarger
    ? t("{needed} GiB memory needed, {size} per node", { needed, size: gibibytes(size, Math.floor) })
    : t("{needed} GiB memory needed, {free} free", { needed, free: gibibytes(free, Math.floor) });
}
