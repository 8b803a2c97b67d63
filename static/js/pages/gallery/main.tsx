// The development gallery, which `python -m tools.gallery` serves. `?LESSON#STEP/PHASE` shows a screen of a lesson.

import "../lesson/styles.ts";
import { render } from "preact";
import { pageData } from "../../core/lab.ts";
import { freeze, loadLesson, showScreen } from "./screens.tsx";
import { findLayoutProblems } from "./layout-check.ts";
import { Overview } from "./overview.tsx";

/** Show each screen of a lesson, and return the layout problems by position. */
async function checkLesson(name: string): Promise<Record<string, string[]>> {
  const problems: Record<string, string[]> = {};
  for (const position of Object.keys((await loadLesson(name)).screens)) {
    await showScreen(name, position);
    problems[position] = findLayoutProblems();
  }
  freeze();
  return problems;
}

const lessons = pageData<Record<string, string[]>>("lessons");
const chosen = location.search.slice(1);

if (chosen in lessons) {
  const currentPosition = () => location.hash.slice(1) || lessons[chosen][0];
  addEventListener("hashchange", () => showScreen(chosen, currentPosition()));
  addEventListener("keydown", ({ key }) => {
    const direction = { PageUp: -1, PageDown: 1 }[key];
    if (direction) location.hash = lessons[chosen][lessons[chosen].indexOf(currentPosition()) + direction] ?? currentPosition();
  });
  showScreen(chosen, currentPosition());
} else {
  render(<Overview lessons={lessons} />, document.getElementById("main")!);
}

// For tests and the browser's console.
Object.assign(globalThis, { gallery: { showScreen, findLayoutProblems, checkLesson } });
