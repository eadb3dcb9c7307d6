import type { ReadPositions, Room } from "@kodama/client";
import { AtSign, MessagesSquare } from "lucide-react";
import { type ReactNode, Suspense, useEffect, useState } from "react";
import { type InboxRoute, navigate } from "../../browser/router";
import { useChat, useChatState } from "../../chat/context";
import { knownPositions, markRead, undoMarkRead } from "../../chat/store/markAsRead";
import { useT } from "../../i18n/i18n";
import { LoadStatus } from "../../requests/LoadStatus";
import { Button } from "../../ui/Button";
import { Loading } from "../../ui/Loading";
import { lazyComponent } from "../../ui/lazy";
import { Empty } from "../../ui/Notice";
import { SegmentedControl } from "../../ui/SegmentedControl";
import { useDraftCount } from "../drafts/hooks";
import { Greeting } from "../rooms/Greeting";
import { CardList } from "./CardList";
import type { CardSlots } from "./CardMessages";
import { useInboxKeys } from "./keys";
import { previewsOf } from "./previews";
import { type CardFilter, useCards } from "./useCards";
import { useUnreadActivity } from "./useUnreadActivity";

const DraftList = lazyComponent(() => import("../drafts/DraftList"));

const FILTERS = ["all", "mentions", "threads", "drafts"] as const;

function hasUnread({ role, unread, unreadMentions, unreadThreads }: Room): boolean {
  return role !== null && !!(unread || unreadMentions || unreadThreads);
}

/** Everything unread, and the user's mentions, threads and drafts. */
export function InboxPage({
  route,
  slots,
  welcomeSlot,
}: {
  readonly route: InboxRoute;
  readonly slots: CardSlots;
  /** Shown to a user who has no rooms. */
  readonly welcomeSlot: ReactNode;
}) {
  const t = useT();
  const chat = useChat();
  const { filter = "all" } = route;
  const counts = { ...useUnreadActivity(), all: 0, drafts: useDraftCount() };
  const isUnread = useChatState(({ rooms }) => [...rooms.values()].some(hasUnread));
  /** Marking everything as read starts a new list, without the cards that the user has opened. */
  const [listNumber, setListNumber] = useState(0);

  const markAll = (scope: CardFilter) => {
    const rooms = [...chat.store.getState().rooms.values()].filter(hasUnread);
    const positions = rooms.flatMap((room): ReadPositions | [] => {
      const { roomId, mentions = [] } = room;
      if (scope === "all") {
        return knownPositions(room, true);
      }
      if (scope === "mentions") {
        return mentions.length > 0 ? { roomId, mentions: mentions.map(({ seq }) => seq) } : [];
      }
      const threads = chat.threads.list.items
        .filter(({ message, unread }) => unread > 0 && message.roomId === roomId)
        .map(({ message }) => ({ threadSeq: message.seq, seq: message.replies?.lastSeq ?? 0 }));
      const inThreads = mentions.filter((mention) =>
        threads.some(({ threadSeq }) => threadSeq === mention.threadSeq),
      );
      return threads.length > 0
        ? { roomId, threads, mentions: inThreads.map(({ seq }) => seq) }
        : [];
    });
    if (positions.length > 0) {
      void markRead(chat, positions);
    }
    setListNumber(listNumber + 1);
    document.getElementById("main")?.focus();
  };
  useEffect(() => previewsOf(chat).watch(), [chat]);
  useInboxKeys({ readAll: () => markAll("all"), undoRead: () => undoMarkRead(chat) });

  return (
    <main
      id="main"
      tabIndex={-1}
      className="flex min-w-0 flex-1 flex-col outline-none [--around:var(--paper)]"
    >
      <header className="flex min-h-13 shrink-0 items-center gap-1 pe-2 ps-4 md:min-h-14 md:px-5">
        <h1 className="flex-1 truncate text-base font-bold">{t("inbox.title")}</h1>
        {filter !== "drafts" && (filter === "all" ? isUnread : counts[filter] > 0) && (
          <Button kind="quiet" size="small" onClick={() => markAll(filter)}>
            {t(`inbox.markRead.${filter}`)}
          </Button>
        )}
      </header>
      <div className="px-2 pb-2 md:px-5">
        <div className="mx-auto max-w-column">
          <SegmentedControl
            compact
            label={t("inbox.filter")}
            value={filter}
            options={FILTERS.map((value) => ({
              value,
              label: `${t(`inbox.${value}`)} ${counts[value] || ""}`.trim(),
            }))}
            onChange={(next) =>
              navigate({ page: "inbox", filter: next === "all" ? undefined : next }, "replace")
            }
          />
        </div>
      </div>
      {filter === "drafts" ? (
        <div
          data-scroller
          className="quiet-scroll min-h-0 flex-1 overflow-y-auto px-4 pb-10 md:px-5"
        >
          <div className="mx-auto max-w-column">
            <Suspense fallback={<Loading />}>
              <DraftList />
            </Suspense>
          </div>
        </div>
      ) : (
        <FilteredCards
          key={filter + listNumber}
          filter={filter}
          hasPanel={route.context !== undefined}
          slots={slots}
          welcomeSlot={welcomeSlot}
        />
      )}
    </main>
  );
}

function FilteredCards({
  welcomeSlot,
  ...props
}: {
  readonly filter: CardFilter;
  readonly hasPanel: boolean;
  readonly slots: CardSlots;
  readonly welcomeSlot: ReactNode;
}) {
  const t = useT();
  const chat = useChat();
  const { filter } = props;
  const { cards, status, loadMore } = useCards(filter);
  const hasRooms = useChatState(({ rooms }) =>
    [...rooms.values()].some(({ role }) => role !== null),
  );
  if (!cards) {
    return <LoadStatus of={status} />;
  }
  const texts = { title: t(`inbox.${filter}.none`), hint: t(`inbox.${filter}.hint`) };
  const Icon = filter === "mentions" ? AtSign : MessagesSquare;
  return (
    <CardList
      {...props}
      cards={cards}
      emptySlot={
        !status.loading &&
        !status.failure &&
        (filter === "all" ? (
          <div className="flex min-h-[80%]">{hasRooms ? <Greeting {...texts} /> : welcomeSlot}</div>
        ) : (
          <Empty icon={<Icon size={22} aria-hidden="true" />} {...texts} />
        ))
      }
      footerSlot={
        <>
          <LoadStatus of={status} />
          {loadMore && (
            <div className="flex justify-center py-4">
              <Button onClick={() => void chat.attempt(loadMore)}>{t("app.more")}</Button>
            </div>
          )}
        </>
      }
    />
  );
}
