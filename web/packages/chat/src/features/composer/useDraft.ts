import { useEffect, useRef } from "react";
import { useChat } from "../../chat/context";
import type { DraftDetails } from "../drafts/drafts";
import { useStoredDraft } from "../drafts/hooks";
import { notifyDiscarded } from "../drafts/notifyDiscarded";
import { draftsOf } from "../drafts/plugin";
import { sanitizeText } from "../drafts/sanitize";

/** Returns the draft of a composer, with the functions that change it. */
export function useDraft(draftKey: string) {
  const chat = useChat();
  const drafts = draftsOf(chat);
  const { text: stored, ...details } = useStoredDraft(draftKey);
  const typed = useRef<string>(undefined);
  useEffect(() => () => drafts.leave(draftKey), [drafts, draftKey]);
  const content = sanitizeText(stored);
  return {
    content,
    details,
    write: (next: string) => {
      typed.current = next;
      drafts.type(draftKey, next);
    },
    update: (change: DraftDetails) => drafts.update(draftKey, change),
    /** Offers Undo, which does not replace a newer poll. */
    discardPoll: () => {
      drafts.update(draftKey, { poll: undefined });
      notifyDiscarded(chat, "newPoll.discarded", () =>
        drafts.update(draftKey, { poll: drafts.details(draftKey).poll ?? details.poll }),
      );
    },
    /** Undoes another device's replacement, unless the input has newer typing to undo. */
    undoReplacement: () => content !== typed.current && drafts.restoreReplaced(draftKey),
    sent: () => drafts.sent(draftKey, content),
  };
}
