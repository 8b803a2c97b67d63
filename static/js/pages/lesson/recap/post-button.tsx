import type { ButtonHTMLAttributes, VNode } from "preact";
import { csrfToken } from "../../../core/lab.ts";

/** A button that leaves the page with a POST request. */
export function PostButton({ url, ...props }: ButtonHTMLAttributes<HTMLButtonElement> & { url: string }): VNode {
  return <form method="post" action={url}><input type="hidden" name="csrfmiddlewaretoken" value={csrfToken()} /><button {...props} /></form>;
}
