import type { Message } from "@kodama/client";
import { createStore, useStore } from "zustand";

/** The open editor. Its text is a draft, which outlives it. */
export interface Editing {
  readonly messageId: string;
  /** False once the editor has taken the focus, so that scrolling back to it does not take it again. */
  wantsFocus: boolean;
}

const open = createStore<Editing | null>(() => null);

/** Returns the open editor if it belongs to this message. */
export function useEditing(messageId: string): Editing | null {
  return useStore(open, (editing) => (editing?.messageId === messageId ? editing : null));
}

/** Votes, confirmations and decisions lock the text of their message. */
export function hasResponses({ poll, confirmations, request }: Message): boolean {
  return Boolean(
    confirmations?.count ||
      poll?.options.some(({ count }) => count > 0) ||
      request?.assignees.some(({ status }) => status === "approved" || status === "declined"),
  );
}

/** Opens the editor of a message and closes any other. */
export function startEdit({ messageId }: Message): void {
  open.setState({ messageId, wantsFocus: true }, true);
}

export function endEdit(): void {
  open.setState(null, true);
}

/** The key of a message's unsaved edit in `Drafts`. A new note has the `seq` 0. */
export function editDraftKey({ roomId, seq }: Pick<Message, "roomId" | "seq">): string {
  return `${roomId}/${seq}/edit`;
}
