// Lets tests import modules that use Preact, which the build resolves for the page. Import those with `await import`.

import { readdirSync } from "node:fs";
import { register } from "node:module";

const vendor = new URL("../../static/vendor/", import.meta.url);
const preact = new URL(readdirSync(vendor).find((name) => name.startsWith("preact-")), vendor).href;
const hook = `export const resolve = (name, context, next) => next(name === "preact" ? ${JSON.stringify(preact)} : name, context);`;
register(`data:text/javascript,${encodeURIComponent(hook)}`);
