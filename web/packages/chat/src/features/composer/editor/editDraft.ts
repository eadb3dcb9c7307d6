import type { Message } from "@kodama/client";
import { useSyncExternalStore } from "react";
import { useChat } from "../../../chat/context";
import type { Drafts } from "../../drafts/drafts";
import { editDraftKey } from "../../drafts/editing";
import { draftsOf } from "../../drafts/plugin";

/** An unsaved edit, with the version of the message on which it is based. Stored as JSON in `Drafts`. */
export interface EditDraft {
  readonly text: string;
  readonly base: Pick<Message, "content" | "rev" | "editedAt"> & { readonly messageId?: string };
}

/** Returns undefined if nothing valid is stored. */
export function parseEditDraft(stored: string): EditDraft | undefined {
  try {
    const draft = JSON.parse(stored);
    return typeof draft.text === "string" && draft.base ? draft : undefined;
  } catch {
    return undefined;
  }
}

/** Adds text to the draft of a room's new note. */
export function appendToNewNote(drafts: Drafts, roomId: string, added: string): void {
  const draftKey = editDraftKey({ roomId, seq: 0 });
  const text = [parseEditDraft(drafts.get(draftKey))?.text, added].filter(Boolean).join("\n");
  drafts.put(draftKey, JSON.stringify({ text, base: { content: "" } } satisfies EditDraft));
}

/** The unsaved edit of a message. */
export function useEditDraft(message: Pick<Message, "roomId" | "seq"> & EditDraft["base"]) {
  const drafts = draftsOf(useChat());
  const draftKey = editDraftKey(message);
  const stored = useSyncExternalStore(drafts.subscribe, () => drafts.get(draftKey));
  const draft = stored === "" ? undefined : parseEditDraft(stored);
  const { messageId, content, rev, editedAt } = message;
  return {
    draft,
    write: (text: string) =>
      drafts.put(
        draftKey,
        JSON.stringify({ text, base: draft?.base ?? { messageId, content, rev, editedAt } }),
      ),
    discard: () => drafts.discard(draftKey),
    /** Stores the draft of this render again, unless there is a newer one. */
    restore: () => drafts.put(draftKey, drafts.get(draftKey) || stored),
  };
}

/**
 * The message to pass to the client's `edit`. If its text has changed since the draft began, this is the
 * earlier version, so that the server reports the conflict.
 */
export function baseOf(message: Message, draft: EditDraft | undefined): Message {
  if (!draft || draft.base.content === message.content) {
    return message;
  }
  const { rev: _, editedAt: __, ...rest } = message;
  return { ...rest, ...draft.base };
}
