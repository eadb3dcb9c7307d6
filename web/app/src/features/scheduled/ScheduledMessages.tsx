import { useChat, useServerList } from "@kodama/chat";
import { scheduledOf } from "@kodama/chat/scheduled";
import type { ScheduledMessage } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { ServerListView } from "../messages/ServerListView";
import { type Action, ScheduledDialog } from "./ScheduledDialog";
import { ScheduledItem } from "./ScheduledItem";

const ACTIONS = [
  ["edit", "message.edit"],
  ["reschedule", "scheduled.reschedule"],
  ["delete", "message.delete"],
] as const;

function actionsOf({ repeat, state, content }: ScheduledMessage) {
  if (!repeat) {
    return ACTIONS;
  }
  const rule = [
    "reschedule",
    state === "failed" ? "repeat.resume" : "scheduled.reschedule",
  ] as const;
  // A series whose text was erased resumes with its new text.
  return [ACTIONS[0], ...(content === "" ? [] : [rule]), ["delete", "repeat.stop"] as const];
}

/** The section of the Later page that lists waiting and failed messages. */
export default function ScheduledMessages() {
  const t = useT();
  const list = scheduledOf(useChat());
  const isEmpty = useServerList(list, ({ length }) => length === 0);
  // The dialog outlives its row, so that an edit is not lost if the message is sent meanwhile.
  const [dialog, setDialog] = useState<{ action: Action; message: ScheduledMessage }>();
  return (
    <section hidden={isEmpty} className="mb-4 border-b border-line">
      <h2 className="text-fine font-semibold text-ink-soft">{t("scheduled.title")}</h2>
      <ServerListView
        list={list}
        label={t("scheduled.title")}
        keyOf={({ scheduledId }) => scheduledId}
        emptySlot={null}
      >
        {(message) => (
          <ScheduledItem
            message={message}
            actions={actionsOf(message)}
            onAction={(action) => setDialog({ action, message })}
          />
        )}
      </ServerListView>
      {dialog && <ScheduledDialog {...dialog} onClose={() => setDialog(undefined)} />}
    </section>
  );
}
