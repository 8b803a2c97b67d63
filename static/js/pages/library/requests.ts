// Requests to the library's views (clusterlab/classroom/views/library.py).

import { exchange } from "../../core/requests.ts";

export interface Problem {
  line: number;
  text: string;
  severity: "error" | "warning";
}

export interface Answer extends Partial<Record<"error" | "text" | "version" | "token" | "url", string>> {
  /** 401 if the session has expired, and 0 without a response. */
  status: number;
  place?: number;
  problems?: Problem[];
}

/** With fields, it's a POST. */
export async function send(url: string, fields?: Record<string, string>): Promise<Answer> {
  const body = fields && new FormData();
  for (const [key, value] of Object.entries(fields ?? {})) body?.append(key, value);
  try {
    const response = await exchange(url, { body, redirect: "manual", headers: { Accept: "application/json" } });
    return {
      ...(await response.json().catch(() => ({}))),
      status: response.type === "opaqueredirect" ? 401 : response.status,
    };
  } catch {
    return { status: 0 };
  }
}
