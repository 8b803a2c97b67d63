// Shows the labs of tools/gallery/hard_cases.py on the stage.

import { render } from "preact";
import { Store } from "../../core/store.ts";
import { Stage } from "../../views/stage/stage.tsx";
import { WHOLE_LAB } from "../../views/stage/view.ts";

export interface Screen {
  width: number;
  height: number;
  isProjected?: boolean;
  isRunning?: boolean;
}

const idle = () => {};

/** Draw a case as the free lab or the projector does, and return its element. */
export async function showCase(name: string, { width, height, isProjected, isRunning = false }: Screen): Promise<HTMLElement> {
  const { at, tables, selection } = await (await fetch(`/stage/${name}.json`)).json();
  const store = new Store("owner");
  store.show(at, tables);
  if (selection) store.select(...(selection as [string, string]));
  const main = document.getElementById("main")!;
  const controls = isProjected ? null : { select: idle, command: idle };
  render((
    <div key={`${name} ${width}`} id="diagram" style={{ width: `${width}px`, height: `${height}px`, overflow: "hidden auto", background: "var(--stage)" }}>
      <Stage store={store} size={{ width, height }} setup={WHOLE_LAB} explains select={idle} controls={controls} isProjected={isProjected} isRunning={isRunning} />
    </div>
  ), main);
  // A font only starts to load once its text has been laid out.
  main.getBoundingClientRect();
  await document.fonts.ready;
  return document.getElementById("diagram")!;
}
