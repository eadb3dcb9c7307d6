import { type Message, withChanges } from "@kodama/client";
import { useMemo, useSyncExternalStore } from "react";
import { useChat, useChatState } from "../../chat/context";
import { useCachedMessage } from "../../chat/store/useCachedMessage";
import { plainText, useParser } from "../../markdown/parse";

/** Returns a note with the user's unsent changes: undefined while loading, null if there is none. */
export function useNote(roomId: string, seq: number): Message | null | undefined {
  const { client } = useChat();
  const cached = useCachedMessage(roomId, seq);
  // A pinned note also opens offline.
  const pinned = useChatState(({ pins }) => pins.get(roomId)?.find((pin) => pin.seq === seq));
  const pending = useSyncExternalStore(
    client.changes.pending.subscribe,
    client.changes.pending.get,
  );
  const stored = cached === undefined ? pinned : cached;
  return useMemo(() => {
    const message = stored && withChanges(stored, pending, client.userId);
    return message && (message.note ? message : null);
  }, [stored, pending, client]);
}

/** Returns the first line of a note without its formatting. */
export function useNoteTitle(note: Message | null | undefined): string {
  useParser();
  const users = useChatState((state) => state.users);
  const [line = ""] = /\S.{0,199}/u.exec(note?.content ?? "") ?? [];
  return plainText(line, undefined, users, true);
}
