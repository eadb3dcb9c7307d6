export { Preview, Time } from "./LastMessage";
export { default as MoreRooms } from "./sidebar/MoreRooms";
