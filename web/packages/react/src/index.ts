// Every export is permanent. These modules must load on a server, so they import the chat lazily.
// The package bundles its client, so `instanceof` needs these classes, and not those of `@kodama/client`.
export {
  ClosedError,
  KodamaError,
  NetworkError,
  OutboxFullError,
  ProblemError,
  RefusedError,
  UnauthenticatedError,
} from "@kodama/client";
export { Conversation, type ConversationProps } from "./public/Conversation.js";
export {
  type Connection,
  type RoomQuery,
  type RoomTimeline,
  useClient,
  useConnection,
  useRooms,
  useTimeline,
  useUnreadCount,
  useUser,
} from "./public/hooks.js";
export { KodamaProvider, type KodamaProviderProps } from "./public/KodamaProvider.js";
export {
  type CustomMessageAction,
  DEFAULT_MESSAGE_ACTIONS,
  type MessageAction,
} from "./public/messageActions.js";
export { RoomList, type RoomListProps } from "./public/RoomList.js";
export { countUnsent, signOut } from "./public/signOut.js";
