import { useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog } from "@kodama/ui/requests";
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
