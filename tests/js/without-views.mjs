// A module hook that replaces the terminal's and the editor's views, which need a real DOM.

const SOURCES = {
  "terminal/screen.tsx": `export class Screen {
    lines = [];
    output = { add() {}, keepIn() {}, point() {}, startSection() {} };
    constructor(place, handlers) { this.handlers = handlers; }
    update() {}
    echo(prompt, text) { this.lines.push(prompt + text); }
    print(text) { this.lines.push(text); }
  }`,
  "editor/frame.tsx": "export const Frame = () => null;",
};

export function load(url, context, nextLoad) {
  const source = SOURCES[url.split("/workspace/")[1]];
  return source ? { format: "module", source, shortCircuit: true } : nextLoad(url, context);
}
