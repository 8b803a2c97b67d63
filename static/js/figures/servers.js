// The two options of the `servers` figure that look inside a server. The stage draws the rest.

import { h } from "preact";
import { kernelCard } from "./servers-kernel.js";
import { librariesCard } from "./servers-libraries.js";
import "../../css/figures/servers.css";

export function draw(view, ...words) {
  const all = Object.keys(view.store.table("server")).sort();
  const chosen = all.filter((name) => words.includes(name));
  const names = chosen.length ? chosen : all;
  const card = words.includes("kernel") ? kernelCard : librariesCard;
  return h("div", { class: "server-row", style: `--servers:${names.length}` }, names.map((name) => card(view, name)));
}
