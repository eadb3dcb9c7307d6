import type { Room } from "@kodama/client";
import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { FormDialog } from "@kodama/react/internal/requests/FormDialog";
import { Field } from "@kodama/react/internal/ui/Field";
import { useState } from "react";

export const MAX_TOPIC_LENGTH = 250;

/** Edits or removes a room's topic. */
export function TopicDialog({
  room,
  onClose,
}: {
  readonly room: Room;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const [topic, setTopic] = useState(room.topic ?? "");
  const isValid = [...topic.trim()].length <= MAX_TOPIC_LENGTH;
  return (
    <FormDialog
      title={t("topic.edit")}
      action={t("app.save")}
      isValid={isValid}
      onSubmit={() => chat.rooms.update(room.roomId, { topic: topic.trim() })}
      onClose={onClose}
    >
      <Field
        data-autofocus
        label={t("topic.label")}
        value={topic}
        autoComplete="off"
        onChange={(event) => setTopic(event.target.value)}
        error={isValid ? undefined : t("topic.tooLong", { max: MAX_TOPIC_LENGTH })}
      />
    </FormDialog>
  );
}
