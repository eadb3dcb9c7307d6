import type { KodamaApi } from "../api/kodama-api.js";
import type { MessageChangesApi } from "../api/messages/message-changes-api.js";
import type { Message } from "../api/messages/types.js";
import { ProblemError } from "../errors.js";
import { isApplied } from "./pending-change.js";
import type { MessageAction, PendingChange } from "./types.js";

/** The calls of the HTTP API that change a message, or what somebody keeps of it. */
export type ChangeApi = Pick<
  KodamaApi,
  "changes" | "threads" | "saveMessage" | "unsaveMessage" | "markUnread"
>;

/** Has the server make a change; answers with the message where the server does. */
export async function sendChange(
  api: ChangeApi,
  { roomId, seq, deed }: PendingChange,
  signal: AbortSignal,
): Promise<Message | undefined> {
  switch (deed.kind) {
    case "edit":
      return edit(api.changes, { roomId, seq }, deed, signal);
    case "react":
    case "unreact":
      await api.changes[deed.kind](roomId, seq, deed.reaction, { signal });
      return undefined;
    case "delete":
    case "pin":
    case "unpin":
      await api.changes[deed.kind](roomId, seq, { signal });
      return undefined;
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

/** Reactions and pins change a message too: only where its text is another by now, the edit is refused. */
async function edit(
  api: MessageChangesApi,
  { roomId, seq }: Pick<PendingChange, "roomId" | "seq">,
  { content, rev, editedAt }: Extract<MessageAction, { kind: "edit" }>,
  signal: AbortSignal,
): Promise<Message> {
  for (let baseRev = rev; ; ) {
    try {
      return await api.edit(roomId, seq, content, baseRev, { signal });
    } catch (error) {
      if (!(error instanceof ProblemError) || error.code !== "changed") {
        throw error;
      }
      const current = await api.message(roomId, seq, { signal });
      if (isApplied(current, { kind: "edit", content, rev })) {
        return current; // The answer to an earlier attempt was lost.
      }
      if (current.editedAt !== editedAt || current.rev === baseRev) {
        throw error;
      }
      baseRev = current.rev ?? 0;
    }
  }
}
