// The learner's answer so far. It outlasts a look at the picture.

import type { Selection } from "../../core/lab.ts";
import { tracked } from "../../core/signals.ts";

export class Diagnosis {
  @tracked accessor object = "";
  @tracked accessor fault = "";

  /** Point at the object that was at fault. */
  point({ kind, key }: Selection): void {
    this.object = `${kind}/${key.replace(/^default\//, "")}`;
    this.fault = "";
  }
}
