import { t } from "../words.js";

/** Describe a job's place in its queue. The text is empty if the job isn't waiting. */
export const describePlace = (place: number): string => (place ? t("Number {n} in the queue…", { n: place }) : "");
