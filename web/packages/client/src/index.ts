/**
 * Client SDK of Kodama. Start with `Session` (signing in) and `KodamaClient` (the live connection);
 * `KodamaApi` is the HTTP API, which both have as `api`.
 */

export { FilesApi } from "./api/attachments/files-api.js";
export { EmojiApi } from "./api/emoji/emoji-api.js";
export { BotCareApi, BotsApi } from "./api/integrations/bots-api.js";
export { AdminApi, type ApiOptions, KodamaApi } from "./api/kodama-api.js";
export { MessageChangesApi } from "./api/messages/message-changes-api.js";
export { isInRoom } from "./api/messages/placement.js";
export { ThreadsApi } from "./api/messages/threads-api.js";
export { RoomCareApi } from "./api/rooms/admin-rooms-api.js";
export { AccessApi } from "./api/signin/access-api.js";
export { Session, type SessionOptions } from "./auth/session.js";
export { TokenSession, type TokenSessionOptions } from "./auth/token-session.js";
export { IndexedDbTokenStore, MemoryTokenStore } from "./auth/token-store.js";
export type { LocalChanges } from "./changes/change-outbox.js";
export { withChanges } from "./changes/pending-change.js";
export { type ClientOptions, KodamaClient } from "./client.js";
export {
  ClosedError,
  KodamaError,
  NetworkError,
  OutboxFullError,
  ProblemError,
  RefusedError,
  UnauthenticatedError,
} from "./errors.js";
export { type LiveEvents, liveEvents, type Watch } from "./live-events/live-events.js";
export { IndexedDbOutboxStore, MemoryOutboxStore } from "./outbox/outbox-store.js";
export { DEFAULT_TIMING, type Timing } from "./runtime/timing.js";
export { randomUuid } from "./runtime/uuid.js";
export { Database, done } from "./storage/database.js";
export { LeaseLocks, LocalLocks, WebLocks } from "./storage/locks.js";
export { MemoryCursors } from "./sync/memory-cursors.js";
export { firstPage } from "./timeline/pages.js";
export { Thread } from "./timeline/thread.js";
export { Timeline } from "./timeline/timeline.js";
export type * from "./types.js";
