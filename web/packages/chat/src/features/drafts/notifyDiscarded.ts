import { currentTranslator } from "@kodama/ui/i18n";
import type { Chat } from "../../chat/chat";

/**
 * Reports that a part of a draft was discarded, and offers Undo. It is not a step of `offerUndo`,
 * because Z in the inbox must not change the draft of a conversation that is no longer on screen.
 */
export function notifyDiscarded(
  chat: Chat,
  text: "edit.discarded" | "newPoll.discarded" | "voice.discarded",
  restore: () => void,
): void {
  const t = currentTranslator();
  chat.notify(t(text), { label: t("drafts.undo"), run: restore });
}
