import type { Message } from "@kodama/client";
import { TextAreaField } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog } from "@kodama/ui/requests";
import { textDirection } from "@kodama/ui/text";
import { useState } from "react";
import { useChat } from "../../chat/context";
import { useSummary } from "../../content/useSummary";

/** In code points. */
const MAX_REASON = 1_000;

/** Reports a message to the server's administrators. */
export default function ReportDialog({
  message,
  onClose,
}: {
  readonly message: Message;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const summary = useSummary(message);
  const [typed, setTyped] = useState("");
  const reason = typed.trim();
  const excess = [...reason].length - MAX_REASON;
  const report = async () => {
    await chat.client.api.moderation.report(message.roomId, message.seq, reason, {
      messageId: message.messageId,
    });
    chat.notify(t("report.sent"));
  };
  return (
    <FormDialog
      title={t("report.open")}
      hint={t("report.hint")}
      action={t("report.submit")}
      isValid={reason !== "" && excess <= 0}
      onSubmit={report}
      onClose={onClose}
    >
      <blockquote
        dir={textDirection(message.content, summary)}
        className="line-clamp-3 border-s-3 border-line-strong ps-3 text-sm wrap-anywhere text-ink-soft"
      >
        {summary}
      </blockquote>
      <TextAreaField
        data-autofocus
        label={t("report.reason")}
        error={excess > 0 ? t("composer.tooLong", { count: excess }) : undefined}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
    </FormDialog>
  );
}
