import type { KodamaApi } from "../api/kodama-api.js";
import type { MessageChangesApi } from "../api/messages/message-changes-api.js";
import type { Message } from "../api/schemas.js";
import { ProblemError } from "../errors.js";
import { isApplied } from "./pending-change.js";
import type { MessageAction, MessageRef, PendingChange } from "./types.js";

/** The HTTP API methods that change a message or the user's private state for it. */
export type ChangeApi = Pick<
  KodamaApi,
  | "changes"
  | "threads"
  | "saveMessage"
  | "unsaveMessage"
  | "markUnread"
  | "setRequest"
  | "removeRequest"
  | "respondToRequest"
  | "shareAsNote"
  | "listNoteVersions"
>;

/** Sends a change to the server. Returns the updated message if the response contains it. */
export async function sendChange(
  api: ChangeApi,
  { roomId, seq, messageId, deed }: PendingChange,
  signal: AbortSignal,
): Promise<Message | undefined> {
  switch (deed.kind) {
    case "edit":
      return edit(api.changes, { roomId, seq, messageId }, deed, signal);
    case "react":
    case "unreact":
      await api.changes[deed.kind](roomId, seq, deed.reaction, { signal, messageId });
      return undefined;
    case "delete":
    case "pin":
    case "unpin":
      await api.changes[deed.kind](roomId, seq, { signal, messageId });
      return undefined;
    case "setRequest":
      return api.setRequest(roomId, seq, deed.request, { signal, messageId });
    case "removeRequest":
      await api.removeRequest(roomId, seq, { signal, messageId });
      return undefined;
    case "respondToRequest":
      return api.respondToRequest(roomId, seq, deed.response, { signal, messageId });
    case "shareAsNote":
      return api.shareAsNote(roomId, seq, { signal, messageId });
    case "save":
    case "unsave":
      await api[`${deed.kind}Message`](deed.messageId, { signal });
      return undefined;
    case "follow":
    case "unfollow":
      await api.threads[deed.kind](roomId, seq, { signal });
      return undefined;
    case "markUnread":
      await api.markUnread(roomId, seq, { signal });
      return undefined;
  }
}

/**
 * Sends an edit. Reactions and pins also increase `rev`, so a conflict is retried with the new
 * `rev` unless the text has changed.
 */
async function edit(
  api: MessageChangesApi,
  { roomId, seq, messageId }: MessageRef,
  { content, rev, editedAt }: Extract<MessageAction, { kind: "edit" }>,
  signal: AbortSignal,
): Promise<Message> {
  for (let baseRev = rev; ;) {
    try {
      return await api.edit(roomId, seq, content, baseRev, { signal, messageId });
    } catch (error) {
      const current = error instanceof ProblemError && error.current;
      if (!current) {
        throw error;
      }
      if (isApplied(current, { kind: "edit", content, rev })) {
        return current; // An earlier attempt succeeded, but its response was lost.
      }
      if (current.editedAt !== editedAt || current.rev === baseRev) {
        throw error;
      }
      baseRev = current.rev ?? 0;
    }
  }
}
