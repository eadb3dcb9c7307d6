import { offerUndo, useChat, useChatState } from "@kodama/chat";
import { routeOf, showMessageDialog } from "@kodama/chat/messages";
import { ProblemError, type SavedMessage } from "@kodama/client";
import { Button, cx, Empty } from "@kodama/ui";
import type { RoomRoute } from "@kodama/ui/browser";
import { daysBetween, useDates, useT, useToday } from "@kodama/ui/i18n";
import { describeError, LoadStatus, useLoad } from "@kodama/ui/requests";
import { AlarmClock, Bookmark, BookmarkX } from "lucide-react";
import { type ComponentType, type ReactNode, useMemo } from "react";
import { useStore } from "zustand";
import { ConversationRow } from "../listdetail/ConversationRow";
import { useListKeys } from "../listdetail/keys";
import { type DetailProps, ListDetail } from "../listdetail/ListDetail";
import { NoSelection } from "../listdetail/NoSelection";
import { RowList } from "../listdetail/RowList";
import { type Item, useSelection } from "../listdetail/selection";
import { LaterFilters } from "./LaterFilters";

interface SavedItem extends Item {
  readonly message: SavedMessage;
}

/** The user's saved messages, beside the conversation of the selected one. */
export default function SavedPage({
  context,
  Detail,
  scheduledSlot,
}: {
  readonly context: RoomRoute | undefined;
  readonly Detail: ComponentType<DetailProps>;
  readonly scheduledSlot?: ReactNode;
}) {
  const t = useT();
  const chat = useChat();
  const { saved } = chat;
  const rooms = useChatState((state) => state.rooms);
  const { list } = useStore(saved.list.store);
  const loaded = useLoad(() => saved.list.load(), [saved], { refresh: false });
  const items = useMemo(
    () =>
      (list?.items ?? []).map((message) => ({
        key: message.messageId,
        to: routeOf(message),
        message,
      })),
    [list],
  );
  const selection = useSelection<SavedItem>(items, context);
  const { selected } = selection;

  const remind = ({ message }: SavedItem) => showMessageDialog("remind", message);
  const remove = (item: SavedItem) => {
    const reselect = selection.leave([item]);
    const putBack = saved.remove(item.message);
    const undo = async () => {
      const restored = putBack();
      reselect();
      await restored.catch((error: unknown) =>
        error instanceof ProblemError && /^(deleted|not_found)$/.test(error.code)
          ? chat.notify(describeError(error, t))
          : offerUndo(chat, t("inbox.undoFailed"), undo),
      );
    };
    offerUndo(chat, t("saved.removed"), undo);
  };
  useListKeys({
    clearRow: () => selected && remove(selected),
    snooze: () => selected && remind(selected),
  });

  return (
    <ListDetail
      name="saved"
      title={t("saved.title")}
      selection={selection}
      Detail={Detail}
      hints={[
        { names: ["clearRow"], label: t("inbox.dismiss") },
        { names: ["snooze"], label: t("reminder.open") },
        { names: ["undo"], label: t("inbox.undo") },
      ]}
      filterSlot={<LaterFilters value="saved" />}
      placeholderSlot={items.length > 0 && <NoSelection />}
    >
      <div className="px-3">{scheduledSlot}</div>
      {items.length > 0 ? (
        <RowList label={t("saved.title")} items={items} selection={selection}>
          {(item, isTabStop) => (
            <ConversationRow
              item={item}
              room={rooms.get(item.message.roomId)}
              message={item.message}
              isUnread={item.message.remindedAt !== undefined}
              isSelected={item === selected}
              isTabStop={isTabStop}
              timeSlot={
                (item.message.remindAt ?? item.message.remindedAt) && (
                  <Reminder message={item.message} />
                )
              }
              onSelect={() => selection.select(item)}
              actions={[
                {
                  label: t("message.unsave"),
                  Icon: BookmarkX,
                  run: () => remove(item),
                  isShownOnTouch: true,
                },
                {
                  label: t(item.message.remindAt ? "reminder.change" : "reminder.open"),
                  Icon: AlarmClock,
                  run: () => remind(item),
                  isShownOnTouch: true,
                },
              ]}
            />
          )}
        </RowList>
      ) : list ? (
        <Empty
          icon={<Bookmark size={22} aria-hidden="true" />}
          title={t("saved.none")}
          hint={t("saved.hint")}
        />
      ) : (
        <LoadStatus of={loaded} />
      )}
      {list?.cursor && (
        <div className="flex justify-center py-4">
          <Button onClick={() => void chat.attempt(() => saved.list.load(true))}>
            {t("app.more")}
          </Button>
        </div>
      )}
    </ListDetail>
  );
}

/** The time of a waiting or due reminder. */
function Reminder({ message: { remindAt, remindedAt } }: { readonly message: SavedMessage }) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const at = new Date(remindAt ?? remindedAt ?? 0);
  const label = t(remindAt ? "reminder.at" : "reminder.due", { when: dates.dateTime(at) });
  return (
    <span
      title={label}
      className={cx(
        "tabular flex shrink-0 items-center gap-1 self-center text-xs",
        remindAt ? "text-ink-soft" : "font-semibold text-accent-text",
      )}
    >
      <AlarmClock size={13} aria-hidden="true" />
      <span aria-hidden="true">
        {daysBetween(today, at) > 0 ? dates.date(at) : dates.brief(at, today)}
      </span>
      <span className="sr-only">{label}</span>
    </span>
  );
}
