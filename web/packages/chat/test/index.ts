export { click, confirm, fill, showInChat } from "./show";
export { entry, joined, member, message, OTHER, room, SELF } from "./values";
