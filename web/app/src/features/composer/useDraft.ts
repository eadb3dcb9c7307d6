import { useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import type { DraftDetails } from "../drafts/drafts";
import { useStoredDraft } from "../drafts/hooks";
import { draftsOf } from "../drafts/plugin";
import { sanitizeText } from "../drafts/sanitize";
import { contentOf, type Draft } from "./content";

/** Keeps pasted tiles separate from the text until the page is reloaded. By draft key. */
const typedOf = perChat(() => new Map<string, Draft>());

/** Returns the draft of a composer, with the functions that change it. */
export function useDraft(draftKey: string) {
  const chat = useChat();
  const drafts = draftsOf(chat);
  const { text: stored, ...details } = useStoredDraft(draftKey);
  const [typed, setTyped] = useState(typedOf(chat).get(draftKey));
  useEffect(() => () => drafts.leave(draftKey), [drafts, draftKey]);
  const text = sanitizeText(stored);
  const draft: Draft = typed && contentOf(typed) === text ? typed : { text, blocks: [] };
  return {
    draft,
    details,
    write: (next: Draft) => {
      setTyped(next);
      typedOf(chat).set(draftKey, next);
      drafts.type(draftKey, contentOf(next));
    },
    update: (change: DraftDetails) => drafts.update(draftKey, change),
    /** Undoes another device's replacement, unless the browser has newer typing to undo. */
    undoReplacement: () => draft !== typed && drafts.restoreReplaced(draftKey),
    sent: () => drafts.sent(draftKey, text),
  };
}
