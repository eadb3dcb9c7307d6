export { setBlocked, toggleBlock } from "./actions";
