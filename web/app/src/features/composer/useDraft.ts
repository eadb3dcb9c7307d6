import { useCallback, useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import type { Drafts } from "../drafts/drafts";
import { draftsOf } from "../drafts/plugin";
import { sanitizeText } from "../drafts/sanitize";
import { contentOf, type Draft } from "./content";

const EMPTY: Draft = { text: "", blocks: [] };

/** Until the page is reloaded, what was pasted stays apart from the text. By room. */
const draftCache = new WeakMap<Drafts, Map<string, Draft>>();

/** The draft of a room, and what changes it here and for other tabs. */
export function useDraft(roomId: string) {
  const drafts = draftsOf(useChat());
  const [draft, setDraft] = useState(() => loadDraft(drafts, roomId));
  useEffect(() => drafts.watch(roomId, (text) => setDraft({ ...EMPTY, text })), [drafts, roomId]);
  const write = useCallback(
    (next: Draft) => {
      setDraft(next);
      drafts.put(roomId, contentOf(next));
      const rooms = draftCache.get(drafts) ?? new Map<string, Draft>();
      draftCache.set(drafts, rooms.set(roomId, next));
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

function loadDraft(drafts: Drafts, roomId: string): Draft {
  const text = sanitizeText(drafts.get(roomId));
  const known = draftCache.get(drafts)?.get(roomId);
  return known && contentOf(known) === text ? known : { ...EMPTY, text };
}
