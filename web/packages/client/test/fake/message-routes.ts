import type { FakeRoom } from "./room.js";

/** Matches the requests that read or change a message. */
const ROUTE =
  /^(GET|PATCH|DELETE|PUT) \/rooms\/([^/]+)\/messages\/(\d+)(?:\/(pin|reactions)(?:\/(.+))?)?$/;

export interface MessageCall {
  readonly roomId: string;
  readonly handle: (room: FakeRoom, userId: string, body: Body) => MessageResponse;
}

type Body = { readonly content?: string; readonly rev?: number };

/** A response with a `code` is an error. */
export type MessageResponse =
  | { readonly status: number; readonly code: string; readonly message?: object }
  | { readonly status: 200; readonly body: object }
  | { readonly status: 204 };

export function messageCall(route: string): MessageCall | undefined {
  const [, method, roomId = "", seqText, part, encodedReaction] = ROUTE.exec(route) ?? [];
  const seq = Number(seqText);
  return method === undefined
    ? undefined
    : {
        roomId,
        handle: (room, userId, body) => {
          const message = room.messages[seq - 1];
          if (!message) {
            return { status: 404, code: "not_found" };
          }
          const isDeleted = message.message_type === "deleted";
          const isOwn = message.user_id === userId;
          if (method === "GET") {
            return { status: 200, body: room.seenBy(userId, message) };
          }
          if (isDeleted && method !== "DELETE") {
            return { status: 409, code: "deleted" };
          }
          if (part === "pin") {
            room.pin(seq, method === "PUT");
          } else if (part === "reactions") {
            const reaction = decodeURIComponent(encodedReaction ?? "");
            const known = message.reactions?.find((one) => one.reaction === reaction);
            if ((known?.user_ids.includes(userId) ?? false) !== (method === "PUT")) {
              room.react(seq, userId, reaction);
            }
          } else if (!isOwn) {
            return { status: 403, code: "not_allowed" };
          } else if (method === "DELETE") {
            room.delete(seq);
          } else if (body.rev !== undefined && body.rev !== (message.rev ?? 0)) {
            return { status: 409, code: "changed", message: room.seenBy(userId, message) };
          } else {
            if (body.content !== message.content) {
              room.edit(seq, body.content ?? "");
            }
            return { status: 200, body: room.seenBy(userId, message) };
          }
          return { status: 204 };
        },
      };
}
