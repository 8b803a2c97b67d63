// The terminal emulator and its styles.

export { FitAddon } from "@xterm/addon-fit";
export { Terminal } from "@xterm/xterm";
import "@xterm/xterm/css/xterm.css";
