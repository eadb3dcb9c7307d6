import { useChat } from "@kodama/chat";
import { routeOf } from "@kodama/chat/messages";
import { canComplete, completeTask, requestsOf, useOpenRequests } from "@kodama/chat/tasks";
import type { Message } from "@kodama/client";
import { Empty } from "@kodama/ui";
import type { RoomRoute } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { ListTodo } from "lucide-react";
import { type ComponentType, useMemo } from "react";
import { useStore } from "zustand";
import { useListKeys } from "../listdetail/keys";
import { type DetailProps, ListDetail } from "../listdetail/ListDetail";
import { NoSelection } from "../listdetail/NoSelection";
import { RequestRow } from "../listdetail/RequestRow";
import { RowList } from "../listdetail/RowList";
import { type Item, useSelection } from "../listdetail/selection";
import { LaterFilters } from "./LaterFilters";

const GROUPS = ["owed", "awaited"] as const;

interface RequestItem extends Item {
  readonly group: (typeof GROUPS)[number];
  readonly message: Message;
}

/** What the user owes and waits for, beside the conversation of the selected row. */
export function TasksPage({
  context,
  Detail,
}: {
  readonly context: RoomRoute | undefined;
  readonly Detail: ComponentType<DetailProps>;
}) {
  const t = useT();
  const chat = useChat();
  const requests = requestsOf(chat);
  const isLoaded = useStore(requests.list.store, ({ list }) => list !== null);
  const loaded = useLoad(() => requests.list.load(), [requests], { refresh: false });
  const open = useOpenRequests();
  const items = useMemo(
    () =>
      GROUPS.flatMap((group) =>
        open[group].map((message) => ({
          key: message.messageId,
          to: routeOf(message),
          group,
          message,
        })),
      ),
    [open],
  );
  const selection = useSelection<RequestItem>(items, context);
  const complete = (item: RequestItem | undefined) =>
    item &&
    canComplete(item.message, chat.client.userId) &&
    completeTask(chat, item.message, selection.leave([item]));
  useListKeys({ completeTask: () => complete(selection.selected) });

  return (
    <ListDetail
      name="tasks"
      title={t("saved.title")}
      selection={selection}
      Detail={Detail}
      hints={[
        { names: ["completeTask"], label: t("task.complete") },
        { names: ["undo"], label: t("inbox.undo") },
      ]}
      filterSlot={<LaterFilters value="tasks" />}
      placeholderSlot={items.length > 0 && <NoSelection />}
    >
      {GROUPS.filter((group) => open[group].length > 0).map((group) => (
        <div key={group}>
          <h2 className="sticky top-0 z-1 flex h-8 items-center gap-1.5 bg-paper px-4 text-xs font-semibold text-ink-soft">
            <span>{t(`requests.${group}`)}</span>
            <span className="tabular text-ink">{open[group].length}</span>
          </h2>
          <RowList
            label={t(`requests.${group}`)}
            items={items.filter((item) => item.group === group)}
            selection={selection}
          >
            {(item, isTabStop) => (
              <RequestRow
                item={item}
                message={item.message}
                selection={selection}
                isTabStop={isTabStop}
                onComplete={() => complete(item)}
              />
            )}
          </RowList>
        </div>
      ))}
      {requests.hasMore && (
        <p className="px-4 py-3 text-fine text-ink-soft">{t("requests.more")}</p>
      )}
      {isLoaded && items.length === 0 && (
        <Empty
          icon={<ListTodo size={22} aria-hidden="true" />}
          title={t("requests.none")}
          hint={t("requests.hint")}
        />
      )}
      {!isLoaded && <LoadStatus of={loaded} />}
    </ListDetail>
  );
}
