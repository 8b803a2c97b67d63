// Fills the editor with the manifest that was last applied in this lab, or in the lab that it's a copy of.

import { dock } from "../main.js";

const { name, text } = JSON.parse(document.getElementById("lab-file").textContent);
await dock.openEditor();
dock.editor?.fill(name, text, !/\.(ya?ml|json)$/.test(name), null);
