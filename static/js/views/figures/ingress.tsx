export { default, isCloseUp } from "../close-ups/ingress.tsx";
