/**
 * The Kodama client SDK. Start with `Session` (sign-in) and `KodamaClient` (the WebSocket
 * connection). Both expose the HTTP API, `KodamaApi`, as `api`.
 *
 * Field names are the wire names in camelCase, and ids are strings. Times are RFC 3339 strings in
 * UTC unless the name ends in `Ms`. All values are immutable, so `===` detects changes.
 */

export { AdminApi } from "./api/admin/admin-api.js";
export type * from "./api/admin/types.js";
export { AdminKeysApi } from "./api/apikeys/admin-keys-api.js";
export { FilesApi } from "./api/attachments/files-api.js";
export { CallsApi } from "./api/calls/calls-api.js";
export { AdminConfigApi } from "./api/config/admin-config-api.js";
export { DraftsApi } from "./api/drafts/drafts-api.js";
export { EmojiApi } from "./api/emoji/emoji-api.js";
export { external } from "./api/external.js";
export { AdminGroupsApi } from "./api/groups/admin-groups-api.js";
export { GroupsApi } from "./api/groups/groups-api.js";
export type * from "./api/groups/types.js";
export { InboxApi } from "./api/inbox/inbox-api.js";
export type * from "./api/inbox/types.js";
export { AdminBotsApi } from "./api/integrations/admin-bots-api.js";
export { BotsApi } from "./api/integrations/bots-api.js";
export type * from "./api/integrations/manifest-types.js";
export type * from "./api/integrations/types.js";
export { type ApiOptions, KodamaApi } from "./api/kodama-api.js";
export { AdminLdapApi } from "./api/ldap/admin-ldap-api.js";
export type * from "./api/messages/call-options.js";
export { MessageChangesApi } from "./api/messages/message-changes-api.js";
export { isInRoom } from "./api/messages/placement.js";
export { ThreadsApi } from "./api/messages/threads-api.js";
export type * from "./api/messages/types.js";
export { AdminReportsApi } from "./api/moderation/admin-reports-api.js";
export { ModerationApi } from "./api/moderation/moderation-api.js";
export type * from "./api/moderation/types.js";
export type * from "./api/notifications/types.js";
export type * from "./api/polls/types.js";
export { AdminRoomsApi } from "./api/rooms/admin-rooms-api.js";
export { isDirectMessage, isGroupMessage } from "./api/rooms/kinds.js";
export type * from "./api/rooms/types.js";
export { ScheduledApi } from "./api/scheduled/scheduled-api.js";
export type * from "./api/schemas.js";
export type * from "./api/search/types.js";
export { AccessApi } from "./api/signin/access-api.js";
export { EnrollmentApi } from "./api/signin/enrollment-api.js";
export type * from "./api/signin/types.js";
export type * from "./api/users/types.js";
export { ViewsApi } from "./api/views/views-api.js";
export { Session, type SessionOptions } from "./auth/session.js";
export {
  TokenSession,
  type TokenSessionOptions,
  type TokenUrlOptions,
} from "./auth/token-session.js";
export { IndexedDbTokenStore, MemoryTokenStore } from "./auth/token-store.js";
export type * from "./auth/types.js";
export type * from "./browser-globals.js";
export type * from "./calls/types.js";
export type { LocalChanges } from "./changes/local-changes.js";
export { withChanges } from "./changes/pending-change.js";
export type * from "./changes/types.js";
export { KodamaClient } from "./client.js";
export type { ClientOptions } from "./client-options.js";
export type * from "./connection/types.js";
export {
  ClosedError,
  KodamaError,
  NetworkError,
  OutboxFullError,
  ProblemError,
  RefusedError,
  UnauthenticatedError,
} from "./errors.js";
export type * from "./events.js";
export type * from "./http/types.js";
export { type LiveEvents, liveEvents, type Watch } from "./live-events/live-events.js";
export type * from "./live-events/types.js";
export { IndexedDbOutboxStore, MemoryOutboxStore } from "./outbox/outbox-store.js";
export type * from "./outbox/types.js";
export { type PageAttentionOptions, pageAttention } from "./runtime/page-attention.js";
export { DEFAULT_TIMING, type Timing } from "./runtime/timing.js";
export type * from "./runtime/types.js";
export { randomUuid } from "./runtime/uuid.js";
export { Database, promisifyRequest } from "./storage/database.js";
export { LeaseLocks, LocalLocks, WebLocks } from "./storage/locks.js";
export type * from "./storage/types.js";
export { StreamReader } from "./streams/stream-reader.js";
export { StreamWriter } from "./streams/stream-writer.js";
export { MemoryCursors } from "./sync/memory-cursors.js";
export type * from "./sync/types.js";
export { ChannelPreview } from "./timeline/channel-preview.js";
export { mergeNewer } from "./timeline/message-change-tracker.js";
export { firstPage } from "./timeline/pages.js";
export { Thread } from "./timeline/thread.js";
export { Timeline } from "./timeline/timeline.js";
export { TimelineCache } from "./timeline/timeline-cache.js";
export type * from "./timeline/types.js";
