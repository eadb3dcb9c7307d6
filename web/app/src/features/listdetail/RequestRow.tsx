import { useChat, useChatState } from "@kodama/chat";
import { canComplete, DueLabel } from "@kodama/chat/tasks";
import type { Message } from "@kodama/client";
import { IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { CircleCheck } from "lucide-react";
import { ConversationRow } from "./ConversationRow";
import type { Item, Selection } from "./selection";

/** The row of an open task, approval or confirmation request. Only a task can be finished unopened. */
export function RequestRow<T extends Item>({
  item,
  message,
  selection,
  isTabStop,
  onComplete,
}: {
  readonly item: T;
  readonly message: Message;
  readonly selection: Selection<T>;
  readonly isTabStop: boolean;
  readonly onComplete: () => void;
}) {
  const t = useT();
  const { request } = message;
  const room = useChatState(({ rooms }) => rooms.get(message.roomId));
  const isCompletable = canComplete(message, useChat().client.userId);
  return (
    <ConversationRow
      item={item}
      room={room}
      message={message}
      isUnread={false}
      isSelected={item.key === selection.selected?.key}
      isTabStop={isTabStop}
      timeSlot={request?.dueDate || request?.dueAt ? <DueLabel request={request} /> : undefined}
      countSlot={
        !isCompletable && (
          <span className="shrink-0 text-xs font-semibold">
            {request?.status === "returned"
              ? t("request.status.returned")
              : t(request ? `request.kind.${request.kind}` : "confirmations.request")}
          </span>
        )
      }
      buttonSlot={
        isCompletable && (
          <IconButton
            label={t("task.complete.long")}
            tabIndex={-1}
            // The next task moves under the pointer.
            onClick={({ detail }) => detail < 2 && onComplete()}
          >
            <CircleCheck size={20} strokeWidth={1.75} aria-hidden="true" />
          </IconButton>
        )
      }
      actions={[]}
      onSelect={() => selection.select(item)}
    />
  );
}
