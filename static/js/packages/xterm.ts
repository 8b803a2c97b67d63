// The terminal emulator and its styles, in one download.

export { FitAddon } from "@xterm/addon-fit";
export { Terminal } from "@xterm/xterm";
export { default as css } from "@xterm/xterm/css/xterm.css";
