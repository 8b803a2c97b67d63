// The chart library and its styles, in one download.

export { default } from "uplot";
export { default as css } from "uplot/dist/uPlot.min.css";
