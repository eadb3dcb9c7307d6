import type { EphemeralMessage } from "../api/integrations/types.js";
import type {
  ChangePage,
  Message,
  Placement,
  SendExtras,
  User,
  UserPresence,
} from "../api/schemas.js";
import type { CallSignal, RoomCall } from "../calls/types.js";
import { fromWire, toWire } from "../http/json.js";
import type { Keep, LiveEvent } from "../live-events/types.js";
import type { OutboxEntry } from "../outbox/types.js";
import type { EpochChange } from "../sync/types.js";
import type {
  ErrorCode,
  MarkedUnread,
  MentionStatus,
  ReadMark,
  RoomChange,
  RoomHead,
  StateChange,
  Typing,
  Welcome,
} from "./types.js";

/** A frame from the client, with camelCase keys. */
export type ClientFrame =
  | {
      type: "hello";
      token: string;
      deviceId: string;
      batch: true;
      changes: true;
      people: true;
      features?: readonly string[] | undefined;
      epoch?: string | undefined;
    }
  | ({ type: "send"; fileIds?: readonly string[] } & Pick<
      OutboxEntry,
      "clientId" | "roomId" | "content" | "messageType"
    > &
      Placement &
      SendExtras)
  | { type: "sync"; roomId: string; afterSeq: number; limit: number }
  | { type: "sync_changes"; roomId: string; afterRev: number; minSeq?: number; limit?: number }
  | { type: "read"; roomId: string; seq: number }
  | { type: "delivered"; roomId: string; seq: number }
  | { type: "typing"; roomId: string; isTyping: boolean }
  | { type: "watch_presence"; userIds: readonly string[] }
  | { type: "watch_profiles"; userIds: readonly string[]; replace?: boolean }
  | { type: "focus"; roomIds: readonly string[] }
  | { type: "watch"; roomIds: readonly string[] }
  | { type: "event"; roomId: string; name: string; data: unknown; keep?: Keep }
  | { type: "signal"; callId: string; to: string; data: unknown }
  | { type: "ping" };

/** A frame from the server, with camelCase keys. */
export type ServerFrame =
  | ({ type: "welcome" } & Welcome)
  | { type: "ack"; clientId: string; timestamp: string }
  | ({ type: "message" } & Message)
  | { type: "sync"; roomId: string; messages: readonly Message[]; hasMore: boolean; rev?: number }
  | ({ type: "changes"; roomId: string; afterRev: number } & Omit<ChangePage, "hasMore"> & {
        hasMore?: boolean;
      })
  | ({ type: "head" } & RoomHead)
  | ({ type: "read" } & ReadMark)
  | ({ type: "unread" } & MarkedUnread)
  | ({ type: "mention" } & MentionStatus)
  | ({ type: "state" } & StateChange)
  | ({ type: "epoch" } & EpochChange)
  | { type: "sidebar"; rev: number }
  | ({ type: "ephemeral" } & EphemeralMessage)
  | ({ type: "typing" } & Typing)
  | ({ type: "presence" } & UserPresence)
  | { type: "people"; users: readonly User[] }
  | ({ type: "event" } & LiveEvent)
  | ({ type: "room" } & RoomChange)
  | ({ type: "call" } & RoomCall)
  | ({ type: "signal" } & CallSignal)
  | { type: "reconnect"; afterMs: number }
  | { type: "pong" }
  | ErrorFrame;

export interface ErrorFrame {
  readonly type: "error";
  readonly code: ErrorCode;
  readonly reason?: string;
  readonly message: string;
  /** The id of the rejected `send`; absent if another frame was rejected. */
  readonly clientId?: string;
  /** The room of the rejected frame, if it had one. */
  readonly roomId?: string;
  /** The name of the rejected live event. */
  readonly name?: string;
  /** The call and the recipient of the rejected signal. */
  readonly callId?: string;
  readonly to?: string;
  readonly retryAfterMs?: number;
}

/** Serializes a frame as the text of one WebSocket message. */
export function writeFrame(frame: ClientFrame): string {
  return JSON.stringify(toWire(frame));
}

/**
 * Parses the frames of one WebSocket message, skipping frames of unknown types.
 *
 * @throws Error if a frame is malformed
 */
export function parseFrames(text: string): ServerFrame[] {
  const frames: ServerFrame[] = [];
  for (const line of text.split("\n")) {
    if (line !== "") {
      const frame = parseFrame(line);
      if (frame) {
        frames.push(frame);
      }
    }
  }
  return frames;
}

type Fields = Record<string, unknown>;

function parseFrame(line: string): ServerFrame | undefined {
  const frame = fromWire(JSON.parse(line)) as Fields;
  const validate = typeof frame?.["type"] === "string" ? VALIDATORS.get(frame["type"]) : undefined;
  if (!validate) {
    return undefined;
  }
  if (!validate(frame)) {
    throw new Error(`invalid ${frame["type"]} frame`);
  }
  if (frame["type"] === "welcome") {
    frame["moreRooms"] = frame["moreRooms"] === true;
  }
  return frame as unknown as ServerFrame;
}

const text = (...values: unknown[]) => values.every((value) => typeof value === "string");
const isCount = (...values: unknown[]) =>
  values.every((value) => Number.isSafeInteger(value) && (value as number) >= 0);
const isMessage = (value: unknown) => {
  const message = value as Fields | null;
  return (
    typeof message === "object" &&
    message !== null &&
    text(message["roomId"], message["userId"], message["clientId"], message["content"]) &&
    isCount(message["seq"])
  );
};

const isUser = (value: unknown) => {
  const user = value as Fields | null;
  return typeof user === "object" && user !== null && text(user["userId"], user["displayName"]);
};

const isMessages = (value: unknown) => Array.isArray(value) && value.every(isMessage);

/** Validates the required fields of each frame type. */
const VALIDATORS = new Map<string, (frame: Fields) => boolean>([
  [
    "welcome",
    (f) =>
      text(f["userId"], f["sessionId"]) && isCount(f["heartbeatMs"]) && isPositions(f["rooms"]),
  ],
  ["ack", (f) => text(f["clientId"])],
  ["message", isMessage],
  ["sync", (f) => text(f["roomId"]) && isMessages(f["messages"])],
  [
    "changes",
    (f) => text(f["roomId"]) && isCount(f["afterRev"], f["rev"]) && isMessages(f["messages"]),
  ],
  [
    "head",
    (f) =>
      text(f["roomId"], f["stateRev"]) &&
      isCount(f["lastSeq"], f["lastRev"], f["expiredSeq"]) &&
      Array.isArray(f["readMarkers"]),
  ],
  ["read", (f) => text(f["roomId"], f["userId"]) && isCount(f["seq"])],
  ["unread", (f) => text(f["roomId"]) && isCount(f["readSeq"], f["unread"])],
  ["mention", (f) => text(f["roomId"], f["userId"], f["status"]) && isCount(f["seq"])],
  ["state", (f) => text(f["changed"])],
  ["epoch", (f) => text(f["epoch"])],
  ["sidebar", (f) => isCount(f["rev"])],
  ["ephemeral", (f) => text(f["roomId"], f["userId"], f["ephemeralId"], f["content"])],
  ["typing", (f) => text(f["roomId"], f["userId"]) && typeof f["isTyping"] === "boolean"],
  ["presence", (f) => text(f["userId"], f["status"])],
  ["people", (f) => Array.isArray(f["users"]) && f["users"].every(isUser)],
  ["event", (f) => text(f["roomId"], f["name"])],
  ["room", (f) => text(f["roomId"], f["change"])],
  ["call", (f) => text(f["roomId"], f["callId"], f["state"]) && Array.isArray(f["participants"])],
  ["signal", (f) => text(f["callId"], f["from"])],
  ["reconnect", (f) => isCount(f["afterMs"])],
  ["pong", () => true],
  ["error", (f) => text(f["code"])],
]);

function isPositions(value: unknown): boolean {
  return (
    Array.isArray(value) &&
    value.every(
      (room: Fields) => text(room?.["roomId"]) && isCount(room["lastSeq"], room["readSeq"]),
    )
  );
}
