import { useCallback, useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import type { Drafts } from "../drafts/drafts";
import { draftsOf } from "../drafts/plugin";
import { sanitizeText } from "../drafts/sanitize";
import { contentOf, type Draft } from "./content";

const EMPTY: Draft = { text: "", blocks: [] };

/** Keeps pasted tiles separate from the text until the page is reloaded. By room. */
const draftCache = new WeakMap<Drafts, Map<string, Draft>>();

/** Returns a room's draft, with functions that update it in this tab and in others. */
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
  /** Clears the draft in all tabs after sending. */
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
