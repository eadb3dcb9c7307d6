import { NetworkError } from "@kodama/client";
import { SearchX } from "lucide-react";
import { type RefObject, useEffect, useRef } from "react";
import { useStore } from "zustand";
import { useHasNetwork } from "../../browser/page";
import { useChat, useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Button } from "../../ui/Button";
import { Empty } from "../../ui/Notice";
import { SegmentedControl } from "../../ui/SegmentedControl";
import { Spinner } from "../../ui/Spinner";
import { RestoredList } from "../messages/RestoredList";
import { searchOf } from "./plugin";
import { SearchHit } from "./SearchHit";

/** The next page is requested this far before the end of the list is visible. */
const PRELOAD_MARGIN = "600px";

/** The message search results, with infinite scrolling. */
export function MessageResults({ scroller }: { readonly scroller: RefObject<HTMLElement | null> }) {
  const t = useT();
  const search = searchOf(useChat());
  const state = useStore(search.store);
  const { messages, searching, failure, cursor, found, sort, incomplete } = state;
  useRooms(messages);
  const count = messages.length;
  const text = t(cursor === undefined ? "search.count" : "search.count.more", { count });
  const isNone = count === 0 && !searching && failure === null && found !== "";
  return (
    <section aria-label={t("search.messages")}>
      <p role="status" className="sr-only">
        {searching || failure !== null || found === ""
          ? ""
          : isNone
            ? t("search.count.none")
            : text}
      </p>
      {incomplete && found !== "" && (
        <p role="status" className="py-1 text-sm text-ink-soft">
          {t("search.incomplete")}
        </p>
      )}
      {count > 0 && (
        <>
          <div className="flex flex-wrap items-center justify-between gap-2 pt-4 pb-1">
            <h2 className="text-sm font-semibold">{text}</h2>
            <SegmentedControl
              compact
              label={t("search.sort")}
              value={sort}
              options={[
                { value: "newest", label: t("search.sort.newest") },
                { value: "best", label: t("search.sort.best") },
              ]}
              onChange={(next) => search.setSort(next)}
            />
          </div>
          <RestoredList name="search" items={messages} keyOf={({ messageId }) => messageId}>
            {(message) => <SearchHit message={message} />}
          </RestoredList>
        </>
      )}
      {isNone && (
        <Empty
          icon={<SearchX size={22} aria-hidden="true" />}
          title={t("search.messages.none", { query: found.replace(/^(.{80}).+/su, "$1…") })}
          {...(/\s/u.test(found) && { hint: t("search.none.hint") })}
        />
      )}
      {failure !== null && <Failure failure={failure} />}
      {searching && (
        <div className="flex justify-center p-4">
          <Spinner label={t("search.searching")} />
        </div>
      )}
      {cursor !== undefined && !searching && failure === null && (
        <NextPage key={cursor} scroller={scroller} />
      )}
    </section>
  );
}

function Failure({ failure }: { readonly failure: unknown }) {
  const t = useT();
  const search = searchOf(useChat());
  const hasNetwork = useHasNetwork();
  const isConnected = useChatState((state) => state.connection.status === "online");
  const isAway = failure instanceof NetworkError && !(hasNetwork && isConnected);
  const wasAway = useRef(isAway);
  useEffect(() => {
    if (wasAway.current && !isAway) {
      search.retry();
    }
    wasAway.current = isAway;
  }, [search, isAway]);
  return isAway ? (
    <Empty title={t("search.offline")} />
  ) : (
    <Empty title={t("search.failed")}>
      <Button onClick={() => search.retry()}>{t("app.retry")}</Button>
    </Empty>
  );
}

/** Loads the next page on scroll or on click. */
function NextPage({ scroller }: { readonly scroller: RefObject<HTMLElement | null> }) {
  const t = useT();
  const search = searchOf(useChat());
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (end.current === null || typeof IntersectionObserver === "undefined") {
      return;
    }
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && search.loadMore(),
      { root: scroller.current, rootMargin: PRELOAD_MARGIN },
    );
    observer.observe(end.current);
    return () => observer.disconnect();
  }, [scroller, search]);
  return (
    <div ref={end} className="flex justify-center py-4">
      <Button onClick={() => search.loadMore()}>{t("app.more")}</Button>
    </div>
  );
}

/** Loads the rooms that are not in the room list yet, because each result shows its room. */
function useRooms(messages: readonly { readonly roomId: string }[]): void {
  const chat = useChat();
  useEffect(() => {
    const { rooms, missingRooms } = chat.store.getState();
    for (const roomId of new Set(messages.map((message) => message.roomId))) {
      if (!rooms.has(roomId) && !missingRooms.has(roomId)) {
        void chat.rooms.loadOne(roomId);
      }
    }
  }, [chat, messages]);
}
