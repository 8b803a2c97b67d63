// The learner's answer so far. It outlasts a look at the picture.

import type { Selection } from "../../core/lab.ts";
import { tracked } from "../../core/signals.ts";

/** The server takes no more. */
const FINDINGS_MAX = 3;

/** Some rows of one line's output. */
export interface Evidence {
  line: string;
  rows: string[];
}

export interface Finding extends Evidence {
  object: string;
}

export class Diagnosis {
  /** The faults that were named before this one. */
  @tracked accessor earlier: Finding[] = [];
  /** `Kind/key`, or "" until the learner points at something. */
  @tracked accessor object = "";
  @tracked accessor evidence: Evidence | null = null;

  /** What Submit sends. */
  get findings(): Finding[] {
    const { earlier, object, evidence } = this;
    return evidence ? [...earlier, { object, ...evidence }] : earlier;
  }

  get isComplete(): boolean {
    return this.object ? this.evidence !== null : this.earlier.length > 0;
  }

  get hasRoom(): boolean {
    return this.earlier.length + 1 < FINDINGS_MAX;
  }

  /** Point at the object that was at fault. Customers never are. */
  point({ kind, key }: Selection): void {
    if (kind === "Users") return;
    this.object = `${kind === "Machine" ? "Node" : kind}/${key}`;
    this.evidence = null;
  }

  /** Go back to choosing an object. */
  clear(): void {
    this.object = "";
    this.evidence = null;
  }

  /** Keep this fault, and start on another. */
  add(): void {
    this.earlier = this.findings;
    this.clear();
  }

  remove(finding: Finding): void {
    this.earlier = this.earlier.filter((each) => each !== finding);
  }
}
