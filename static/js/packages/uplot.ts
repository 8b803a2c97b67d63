// The chart library and its styles.

export { default } from "uplot";
import "uplot/dist/uPlot.min.css";
