import type { KodamaApi } from "../api/kodama-api.js";
import type { Message } from "../api/schemas.js";
import { ProblemError } from "../errors.js";
import { mergeLines } from "./line-merge.js";
import type { MessageAction, MessageRef } from "./types.js";

/** An edit of a shared note: the difference between `base` and `content`. */
export type NoteEdit = Extract<MessageAction, { kind: "edit" }> & { readonly base: string };

type NoteApi = Pick<KodamaApi, "changes" | "listNoteVersions">;

export function isNoteEdit(deed: MessageAction): deed is NoteEdit {
  return deed.kind === "edit" && deed.base !== undefined;
}

/** Returns the same edit for another state of the note. */
export function mergeInto(note: Pick<Message, "content" | "rev">, edit: NoteEdit): NoteEdit {
  const { text, hasConflict } = mergeLines(edit.base, edit.content, note.content);
  const rev = note.rev ?? 0;
  return { ...edit, base: note.content, content: text, rev, ...(hasConflict && { hasConflict }) };
}

/**
 * Sends an edit, and merges it into the current text for as long as other members are faster.
 *
 * @param mayBeStored whether the server may have stored an earlier attempt
 */
export async function sendNoteEdit(
  api: NoteApi,
  note: MessageRef,
  edit: NoteEdit,
  mayBeStored: boolean,
  signal: AbortSignal,
): Promise<{ readonly message: Message; readonly hasConflict?: boolean | undefined }> {
  const { roomId, seq, messageId } = note;
  for (let attempt = edit; ;) {
    const { content, rev, hasConflict } = attempt;
    try {
      const message = await api.changes.edit(roomId, seq, content, rev, { signal, messageId });
      return { message, hasConflict };
    } catch (error) {
      const message = error instanceof ProblemError && error.current;
      if (!message || (message.rev ?? 0) === rev) {
        throw error;
      }
      const stored = mayBeStored && attempt === edit && (await findStored(api, note, edit, signal));
      if (stored) {
        return { message, hasConflict: stored.hasConflict };
      }
      attempt = mergeInto(message, edit);
    }
  }
}

/**
 * Looks for the version that an attempt with a lost response has created. A second merge would restore
 * the lines of that version which other members have changed since.
 */
async function findStored(
  api: NoteApi,
  { roomId, seq }: MessageRef,
  edit: NoteEdit,
  signal: AbortSignal,
): Promise<NoteEdit | undefined> {
  let next: string | undefined;
  let cursor: string | undefined;
  do {
    const page = await api.listNoteVersions(roomId, seq, { cursor }, { signal });
    for (const version of page.versions) {
      const attempt = mergeInto(version, edit);
      if (attempt.content === next) {
        return attempt;
      }
      if (version.rev <= edit.rev) {
        return undefined;
      }
      next = version.content;
    }
    cursor = page.nextCursor;
  } while (cursor !== undefined);
  return undefined;
}
