import { useCallback, useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import type { Drafts } from "../drafts/drafts";
import { repair } from "../drafts/sanitize";
import { contentOf, type Draft } from "./content";

const EMPTY: Draft = { text: "", tiles: [] };

/** Until the page is reloaded, what was pasted stays apart from the text. By room. */
const apart = new WeakMap<Drafts, Map<string, Draft>>();

/** The draft of a room, and what changes it here and for other tabs. */
export function useDraft(roomId: string) {
  const { drafts } = useChat();
  const [draft, setDraft] = useState(() => recall(drafts, roomId));
  useEffect(() => drafts.watch(roomId, (text) => setDraft({ ...EMPTY, text })), [drafts, roomId]);
  const write = useCallback(
    (next: Draft) => {
      setDraft(next);
      drafts.put(roomId, contentOf(next));
      const rooms = apart.get(drafts) ?? new Map<string, Draft>();
      apart.set(drafts, rooms.set(roomId, next));
    },
    [drafts, roomId],
  );
  /** It was sent: there is nothing left of it, in any tab. */
  const sent = () => {
    drafts.sent(roomId, contentOf(draft));
    setDraft(EMPTY);
  };
  return { draft, write, sent };
}

function recall(drafts: Drafts, roomId: string): Draft {
  const text = repair(drafts.get(roomId));
  const known = apart.get(drafts)?.get(roomId);
  return known && contentOf(known) === text ? known : { ...EMPTY, text };
}
