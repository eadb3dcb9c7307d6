import type { Message } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useChat } from "../../chat/context";
import { useOffers } from "../../chat/extensions";
import { GOT_IT, LATER } from "./frequentReactions";
import { toggleReaction } from "./messageChanges";
import { reactionName } from "./Reactions";

/** One-tap quick replies below a message that awaits a reply. */
export function QuickReplies({ message }: { readonly message: Message }) {
  const t = useT();
  const chat = useChat();
  if (!useOffers(message, "react")) {
    return null;
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms
    <div
      role="group"
      aria-label={t("message.answers")}
      className="flex flex-wrap gap-1.5 pt-1.5 pb-0.5 print:hidden"
    >
      {[GOT_IT, "👍", LATER].map((emoji) => (
        <button
          key={emoji}
          type="button"
          aria-label={emoji === "👍" ? t("message.thumbsUp") : undefined}
          onClick={({ currentTarget }) => {
            // These buttons are about to be removed.
            currentTarget.closest("article")?.focus();
            toggleReaction(chat, message, emoji);
            if (emoji === LATER && !chat.saved.has(message.messageId)) {
              void chat.attempt(() => chat.saved.toggle(message));
            }
          }}
          className="min-h-7.5 rounded-full border border-edge bg-raise px-3 text-fine font-semibold text-ink hover:border-ink hover:bg-ink hover:text-paper max-md:min-h-10 max-md:px-4 max-md:text-sm"
        >
          {reactionName(emoji, t)}
        </button>
      ))}
    </div>
  );
}
