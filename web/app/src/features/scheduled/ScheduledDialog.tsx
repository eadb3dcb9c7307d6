import { useChat, useChatState } from "@kodama/chat";
import { MessageField } from "@kodama/chat/input";
import { RepeatDialog, scheduledOf } from "@kodama/chat/scheduled";
import { ProblemError, type ScheduledMessage, type ScheduledMessageUpdate } from "@kodama/client";
import { ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog, TimeDialog } from "@kodama/ui/requests";
import { useState } from "react";

/** A room admin can take over or stop the series of another member. */
export type Action = "edit" | "reschedule" | "delete" | "takeOver" | "stop";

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
  const room = useChatState((state) => state.rooms.get(message.roomId));
  const hasFailed = message.state === "failed";
  const { repeat, roomId, scheduledId } = message;
  const retry = repeat ? "repeat.resume" : "composer.send";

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
  const update = (change: ScheduledMessageUpdate) => finish(api.update(scheduledId, change));
  const sentSlot = isSent && <ErrorNotice>{t("scheduled.sent")}</ErrorNotice>;
  const textDialog = (
    labels: { title: string; hint?: string; action: string },
    save: (content: string) => Promise<boolean>,
  ) => (
    <FormDialog
      {...labels}
      isValid={!isSent && excess <= 0 && (text.trim() !== "" || !!message.fileIds?.length)}
      onSubmit={() => save(text === message.content ? text : text.trimEnd())}
      isUnsaved={() => text !== message.content}
      onClose={onClose}
    >
      <MessageField
        data-autofocus
        room={room}
        label={t("scheduled.text")}
        text={text}
        error={excess > 0 ? t("composer.tooLong", { count: excess }) : undefined}
        onChange={setText}
      />
      {sentSlot}
    </FormDialog>
  );

  switch (action) {
    case "edit":
      return textDialog(
        // The server retries a failed message as soon as it changes.
        { title: t("message.edit.label"), action: t(hasFailed ? retry : "app.save") },
        (content) => update({ content }),
      );
    case "takeOver":
      return textDialog(
        {
          title: t("repeat.takeOver"),
          hint: t("repeat.takeOver.hint"),
          action: t("repeat.takeOver"),
        },
        (content) => finish(api.takeOverSeries(roomId, scheduledId, content)),
      );
    case "reschedule":
      return repeat ? (
        <RepeatDialog
          title={t("scheduled.reschedule")}
          action={t(hasFailed ? "repeat.resume" : "app.save")}
          initial={repeat}
          onSubmit={(rule) => update({ repeat: rule })}
          onClose={onClose}
        />
      ) : (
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
    case "stop":
      return (
        <FormDialog
          title={t(repeat ? "repeat.stop.title" : "scheduled.delete")}
          hint={t(repeat ? "repeat.stop.hint" : "scheduled.delete.hint")}
          action={t(repeat ? "repeat.stop" : "message.delete")}
          kind="danger"
          isValid={!isSent}
          onSubmit={() =>
            finish(
              action === "stop" ? api.stopSeries(roomId, scheduledId) : api.cancel(scheduledId),
            )
          }
          onClose={onClose}
        >
          {sentSlot}
        </FormDialog>
      );
  }
}
