// The next step that the server chose for an ending. See clusterlab/lessons/pages/left_off.py.

import { csrfToken } from "./lab.ts";

export interface NextStep {
  kind: "day" | "job" | "lesson" | "task" | "alert";
  title: string;
  sentence: string;
  label: string;
  href: string;
  start: string;
  fields: Record<string, string>;
  minutes: number;
  is_return: boolean;
}

/** Leave the page to start a step, or to continue it. */
export function takeStep({ href, start, fields }: Pick<NextStep, "href" | "start" | "fields">): void {
  if (!start) return location.assign(href);
  const form = Object.assign(document.createElement("form"), { method: "post", action: start });
  for (const [name, value] of Object.entries({ ...fields, csrfmiddlewaretoken: csrfToken() }))
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  document.body.appendChild(form).submit();
}
