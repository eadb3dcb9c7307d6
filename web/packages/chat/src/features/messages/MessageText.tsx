import type { Message } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import type { ReactNode } from "react";
import { useChat } from "../../chat/context";
import { usePendingChanges } from "./messageChanges";

/** Shows the text of a message, or that it was deleted. */
export function MessageText({
  message,
  children,
}: {
  readonly message: Message;
  readonly children: ReactNode;
}) {
  return message.messageType === "deleted" ? <Deleted message={message} /> : children;
}

function Deleted({ message }: { readonly message: Message }) {
  const t = useT();
  const { changes } = useChat().client;
  const deletion = usePendingChanges(message, "delete");
  return (
    <p className="flex min-h-6 flex-wrap items-center gap-x-3 text-sm text-ink-faint">
      <span>{t("message.deleted")}</span>
      {deletion?.state === "queued" && (
        <button
          type="button"
          onClick={({ currentTarget }) => {
            currentTarget.closest("article")?.focus(); // The button is about to be removed.
            changes.discard(deletion.clientId);
          }}
          className="min-h-7 rounded-md px-1.5 font-semibold text-accent-text hover:bg-wash max-md:min-h-11"
        >
          {t("message.undo")}
        </button>
      )}
    </p>
  );
}
