export { default, isCloseUp } from "../close-ups/service.tsx";
