export { RoomPage } from "./Conversation";
