import { ProblemError, type ScheduledMessage, type ScheduledMessageUpdate } from "@kodama/client";
import { useState } from "react";
import { useChat, useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { FormDialog } from "../../requests/FormDialog";
import TimeDialog from "../../requests/TimeDialog";
import { ErrorNotice } from "../../ui/Notice";
import { TextAreaField } from "../../ui/TextAreaField";
import { sanitizeText } from "../drafts/sanitize";
import { scheduledOf } from "./scheduledList";

export type Action = "edit" | "reschedule" | "delete";

/** Changes a scheduled message, and stays open if the server has sent it meanwhile. */
export function ScheduledDialog({
  action,
  message,
  onClose,
}: {
  readonly action: Action;
  readonly message: ScheduledMessage;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const api = chat.client.api.scheduled;
  const [text, setText] = useState(message.content);
  const [isSent, setSent] = useState(false);
  const excess = [...text].length - useChatState((state) => state.maxContent);
  const hasFailed = message.state === "failed";

  const finish = async (request: Promise<unknown>) => {
    try {
      await request;
    } catch (error) {
      if (error instanceof ProblemError && error.code === "sent") {
        setSent(true);
        return false;
      }
      throw error;
    }
    await scheduledOf(chat)
      .load()
      .catch(() => undefined); // The list retries by itself.
    return true;
  };
  const update = (change: ScheduledMessageUpdate) =>
    finish(api.update(message.scheduledId, change));
  const sentSlot = isSent && <ErrorNotice>{t("scheduled.sent")}</ErrorNotice>;

  switch (action) {
    case "edit":
      return (
        <FormDialog
          title={t("message.edit.label")}
          // The server retries a failed message as soon as it changes.
          action={t(hasFailed ? "composer.send" : "app.save")}
          isValid={!isSent && excess <= 0 && (text.trim() !== "" || !!message.fileIds?.length)}
          onSubmit={() => update({ content: sanitizeText(text).trimEnd() })}
          onClose={onClose}
        >
          <TextAreaField
            data-autofocus
            rows={6}
            label={t("scheduled.text")}
            value={text}
            error={excess > 0 ? t("composer.tooLong", { count: excess }) : undefined}
            onChange={({ target }) => setText(target.value)}
          />
          {sentSlot}
        </FormDialog>
      );
    case "reschedule":
      return (
        <TimeDialog
          title={t("scheduled.reschedule")}
          action={t("scheduled.action")}
          initial={hasFailed ? undefined : new Date(message.sendAt)}
          isValid={!isSent}
          onSubmit={(at) => update({ sendAt: at.toISOString() })}
          onClose={onClose}
        >
          {sentSlot}
        </TimeDialog>
      );
    case "delete":
      return (
        <FormDialog
          title={t("scheduled.delete")}
          hint={t("scheduled.delete.hint")}
          action={t("message.delete")}
          kind="danger"
          isValid={!isSent}
          onSubmit={() => finish(api.cancel(message.scheduledId))}
          onClose={onClose}
        >
          {sentSlot}
        </FormDialog>
      );
  }
}
