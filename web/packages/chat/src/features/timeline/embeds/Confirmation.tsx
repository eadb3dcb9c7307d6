import type { Confirmations, Message } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Check } from "lucide-react";
import { useChat } from "../../../chat/context";
import { showMessageDialog } from "../../messages/dialogs/openDialog";
import { RemindButton, useOwnsRequest } from "./RemindButton";
import { useOptimisticChoice } from "./useOptimisticChoice";

/** The button that confirms a message, and the count, which opens the list of members. */
export function Confirmation({
  message,
  confirmations,
  isReadOnly,
}: {
  readonly message: Message;
  readonly confirmations: Confirmations;
  readonly isReadOnly: boolean;
}) {
  const t = useT();
  const chat = useChat();
  const { changes } = chat.client.api;
  const stored = confirmations.mine ?? false;
  const [mine, choose] = useOptimisticChoice(
    stored,
    (next) =>
      next
        ? changes.confirm(message.roomId, message.seq, {
            messageId: message.messageId,
            seenContent: message.content,
          })
        : changes.unconfirm(message.roomId, message.seq, { messageId: message.messageId }),
    "confirmations.failed",
  );
  const canRemind = useOwnsRequest(message) && !isReadOnly;
  const count = confirmations.count + Number(mine) - Number(stored);
  return (
    <div className="flex flex-wrap items-center gap-x-2 gap-y-1 rounded-lg border border-line bg-raise py-1.5 pe-1.5 ps-3">
      <span className="flex-auto text-fine font-semibold">{t("confirmations.request")}</span>
      <Button
        kind="quiet"
        size="small"
        aria-haspopup="dialog"
        title={t("confirmations.show")}
        onClick={() => showMessageDialog("confirmations", message)}
      >
        {t("confirmations.count", { count })}
      </Button>
      {canRemind && <RemindButton message={message} />}
      {message.userId !== chat.client.userId && (
        <Button
          kind={mine ? "plain" : "primary"}
          size="small"
          disabled={isReadOnly}
          title={mine ? t("confirmations.withdraw") : undefined}
          onClick={() => choose(!mine)}
        >
          {mine && <Check size={15} aria-hidden="true" />}
          <span>{t(mine ? "readers.confirmed" : "confirmations.confirm")}</span>
        </Button>
      )}
    </div>
  );
}
