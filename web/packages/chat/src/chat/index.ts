export { Chat, type ChatPlugin } from "./chat";
export {
  ChatProvider,
  isHiddenByBlock,
  useCanAdminister,
  useChat,
  useChatState,
  useIsBlocked,
  useIsGuest,
  useIsHiddenByBlock,
  useIsManaged,
  usePermission,
} from "./context";
export type { Extensions } from "./extensions";
export { openingPage, STORED_MESSAGES } from "./openingPage";
export { perChat } from "./perChat";
export { allUnreadPositions, markRead, markRoomsRead, rememberUnread } from "./store/markAsRead";
export { matchRooms } from "./store/matchRooms";
export { byName, byRank, INCLUDED_MEMBERS, NO_MEMBERS, ReadCounter } from "./store/members";
export { hasGroupMention, isUnreadMention, mentionsUser } from "./store/mentions";
export { keyOf } from "./store/messageCache";
export { isMuted } from "./store/muted";
export {
  isNotes,
  nameOf,
  nameOfRoom,
  roomSearchTerm,
  roomTitle,
  titleMembers,
  useName,
  useOnline,
  useRoomName,
  useRoomTitle,
} from "./store/names";
export {
  activityOf,
  byActivity,
  nextRoom,
  nextUnread,
  type Rooms,
  withUpdate,
} from "./store/rooms";
export { ServerList, useServerList } from "./store/serverList";
export { fetchState } from "./store/stateBatch";
export { type ChatState, type ChatStore, createChatStore } from "./store/store";
export { findThread } from "./store/threads";
export { offerUndo, undoLast } from "./store/undo";
export { useCachedMessage } from "./store/useCachedMessage";
export { useUsers } from "./store/useUsers";
export { rememberView, resumeReading } from "./store/viewpoints";
export { useRoomMessageEvents } from "./useRoomMessageEvents";
