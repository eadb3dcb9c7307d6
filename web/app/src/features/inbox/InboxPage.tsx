import { useChat, useChatState } from "@kodama/chat";
import { useDraftCount } from "@kodama/chat/drafts";
import { Button, Empty, IconButton, Loading, lazyComponent, SegmentedControl } from "@kodama/ui";
import { type InboxRoute, useIsSplit } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus } from "@kodama/ui/requests";
import { AtSign, CheckCheck, MessagesSquare } from "lucide-react";
import { type ComponentType, type ReactNode, Suspense, useEffect, useLayoutEffect } from "react";
import { navigate } from "../../browser/router";
import { useListKeys } from "../listdetail/keys";
import { type DetailProps, ListDetail } from "../listdetail/ListDetail";
import { NoSelection } from "../listdetail/NoSelection";
import { focusList, useSelection } from "../listdetail/selection";
import { Greeting } from "../rooms/Greeting";
import { type Entry, isUnread } from "./entries";
import { InboxList } from "./InboxList";
import { collectPreviews } from "./previews";
import { useActions } from "./useActions";
import { type Filter, useEntries } from "./useEntries";
import { useRows } from "./useRows";

const DraftList = lazyComponent(() => import("../drafts/DraftList"));
const TimeDialog = lazyComponent(() => import("@kodama/ui/requests/TimeDialog"));

const FILTERS = ["all", "mentions", "threads", "drafts"] as const;
const NONE: readonly never[] = [];

/** Everything unread, and the user's mentions, threads and drafts, beside the selected conversation. */
export function InboxPage({
  route,
  Detail,
  welcomeSlot,
  homeSlot,
  noticeSlot,
}: {
  readonly route: InboxRoute;
  readonly Detail: ComponentType<DetailProps>;
  /** Shown to a user who has no rooms. */
  readonly welcomeSlot: ReactNode;
  /** Shown while no conversation is open: beside the list, or above it if there is no space. */
  readonly homeSlot?: ReactNode;
  /** Shown above the list. */
  readonly noticeSlot?: ReactNode;
}) {
  const t = useT();
  const chat = useChat();
  const isSplit = useIsSplit();
  const { filter = "all", context } = route;
  const { entries, status, loadMore } = useEntries(filter);
  const rows = useRows(filter, entries ?? NONE);
  const shown = entries ? rows.entries : NONE;
  const selection = useSelection<Entry>(shown, context);
  const { selected } = selection;
  const actions = useActions(filter, rows, selection);
  const hasUnread = useChatState(({ rooms }) =>
    [...rooms.values()].some(({ role, unread }) => role && unread > 0),
  );
  const canClear =
    filter === "all" ? hasUnread || shown.some(({ request }) => !request) : shown.some(isUnread);
  const isEmpty = entries && shown.length === 0 && !status.loading && !status.failure;

  useEffect(() => collectPreviews(chat), [chat]);
  // The conversation marks its messages as read, which must not remove the row.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a row is held once, when it is selected
  useLayoutEffect(() => {
    if (selected && filter === "all" && !selected.request) {
      rows.hold(selected);
    }
  }, [selected?.key, filter]);
  const clearAll = () => {
    focusList();
    actions.clearAll();
  };
  useListKeys({
    clearRow: () => selected && actions.clear([selected]),
    clearGroup: () =>
      filter === "all" &&
      selected &&
      actions.clear(shown.filter(({ group }) => group === selected.group)),
    completeTask: () => selected && actions.complete(selected),
    snooze: () => selected && actions.snooze(selected),
    mute: () => selected && actions.mute(selected),
    readAll: () => canClear && clearAll(),
  });

  const emptySlot = isEmpty && filter !== "drafts" && (
    <NoEntries filter={filter} welcomeSlot={welcomeSlot} />
  );
  const isGreetingBeside = isSplit && filter === "all";
  return (
    <ListDetail
      name={`inbox ${filter}`}
      title={t("inbox.title")}
      selection={selection}
      Detail={Detail}
      hints={[
        ...(selected?.request
          ? selected.request.request?.kind === "task"
            ? ([{ names: ["completeTask"], label: t("task.complete") }] as const)
            : []
          : ([
              { names: ["clearRow"], label: t("inbox.dismiss") },
              { names: ["snooze"], label: t("inbox.snooze") },
              { names: ["mute"], label: t("mute.title") },
            ] as const)),
        { names: ["undo"], label: t("inbox.undo") },
      ]}
      actionsSlot={
        <>
          {rows.waiting > 0 && (
            <span className="shrink-0 text-xs font-semibold text-accent-text">
              {t("inbox.unread", { count: rows.waiting })}
            </span>
          )}
          {filter !== "drafts" && canClear && (
            <IconButton label={t(`inbox.markRead.${filter}`)} onClick={clearAll}>
              <CheckCheck size={19} strokeWidth={1.75} aria-hidden="true" />
            </IconButton>
          )}
        </>
      }
      filterSlot={<Filters filter={filter} />}
      placeholderSlot={
        isSplit && (
          <>
            {homeSlot}
            <div className="flex flex-1 flex-col not-first:hidden">
              {(isGreetingBeside && emptySlot) || (shown.length > 0 && <NoSelection />)}
            </div>
          </>
        )
      }
    >
      {noticeSlot}
      {!isSplit && <div className="px-3">{homeSlot}</div>}
      {filter === "drafts" ? (
        <div className="px-2">
          <Suspense fallback={<Loading />}>
            <DraftList />
          </Suspense>
        </div>
      ) : (
        <>
          {entries && (
            <InboxList filter={filter} rows={rows} selection={selection} actions={actions} />
          )}
          {!isGreetingBeside && emptySlot}
          <LoadStatus of={status} />
          {loadMore && (
            <div className="flex justify-center py-4">
              <Button onClick={() => void chat.attempt(loadMore)}>{t("app.more")}</Button>
            </div>
          )}
        </>
      )}
      <Suspense>
        {actions.snoozeDialog && (
          <TimeDialog
            title={t("reminder.open")}
            action={t("inbox.snooze")}
            {...actions.snoozeDialog}
          />
        )}
      </Suspense>
    </ListDetail>
  );
}

function Filters({ filter }: { readonly filter: Filter }) {
  const t = useT();
  const drafts = useDraftCount();
  return (
    <div className="px-3 pb-1">
      <SegmentedControl
        compact
        label={t("inbox.filter")}
        value={filter}
        options={FILTERS.map((value) => ({
          value,
          label: `${t(`inbox.${value}`)} ${(value === "drafts" && drafts) || ""}`.trim(),
        }))}
        onChange={(next) =>
          navigate({ page: "inbox", filter: next === "all" ? undefined : next }, "replace")
        }
      />
    </div>
  );
}

function NoEntries({
  filter,
  welcomeSlot,
}: {
  readonly filter: Exclude<Filter, "drafts">;
  readonly welcomeSlot: ReactNode;
}) {
  const t = useT();
  const hasRooms = useChatState(({ rooms }) =>
    [...rooms.values()].some(({ role }) => role !== null),
  );
  const texts = { title: t(`inbox.${filter}.none`), hint: t(`inbox.${filter}.hint`) };
  const Icon = filter === "mentions" ? AtSign : MessagesSquare;
  return filter === "all" ? (
    <div className="flex flex-1 max-split:min-h-4/5">
      {hasRooms ? <Greeting {...texts} /> : welcomeSlot}
    </div>
  ) : (
    <Empty icon={<Icon size={22} aria-hidden="true" />} {...texts} />
  );
}
