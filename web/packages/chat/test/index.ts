export { click, fill, showInChat } from "./show";
export { entry, joined, member, message, OTHER, room, SELF } from "./values";
