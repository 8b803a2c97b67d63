// Opens a file from the instructor's library in the editor. The list includes files that were added during the class.

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { exchange } from "../../core/requests.ts";
import { t } from "../../words.js";
import type { DeskProps } from "./desk.ts";
import { Dialog, Option } from "./dialog.tsx";

type Listing = { manifests: { name: string; url: string }[] };

export function ManifestDialog({ desk }: DeskProps): VNode {
  const [listing, setListing] = useState<Listing>();
  const [hasFailed, setFailed] = useState(false);
  const load = <Body,>(url: string): Promise<Body | undefined> =>
    exchange(url, { redirect: "error" })
      .then((response) => response.json())
      .catch(() => setFailed(true));
  useEffect(() => {
    load<Listing>("/teach/library/manifests").then(setListing);
  }, []);

  async function open(_: FormData, url: string): Promise<boolean> {
    const file = await load<{ name: string; text: string }>(url);
    if (file && desk.dialog) desk.shared!.session.tools.write(file.name, file.text);
    return Boolean(file);
  }

  return (
    <Dialog desk={desk} title={t("Open a manifest")} onSubmit={open}>
      {hasFailed ? (
        <p data-announce>{t("Your library couldn’t be loaded. Check that you’re still signed in, and try again.")}</p>
      ) : listing?.manifests.length ? (
        <fieldset>
          {listing.manifests.map(({ name, url }) => (
            <Option value={url}>{name}</Option>
          ))}
        </fieldset>
      ) : (
        <p data-announce>{listing ? t("You have no manifests yet. Add some to your library.") : t("Loading…")}</p>
      )}
      <a href="/teach#library" target="_blank" rel="noopener">
        {t("My library")}
      </a>
    </Dialog>
  );
}
