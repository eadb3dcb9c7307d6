import { useChat, useChatState } from "@kodama/chat";
import { NetworkError } from "@kodama/client";
import { Button, Empty, Spinner } from "@kodama/ui";
import { useHasNetwork } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { SearchX } from "lucide-react";
import { useEffect, useId, useRef } from "react";
import { useStore } from "zustand";
import type { Selection } from "../listdetail/selection";
import { HitList } from "./HitList";
import { searchOf } from "./plugin";
import type { Hit } from "./results";
import type { Results } from "./useResults";

/** The next page is requested this far before the end of the list is visible. */
const PRELOAD_MARGIN = "600px";

/** The messages or files that a search has found: the exact matches, then the close ones. */
export function MessageResults({
  results: { exact, close, hits },
  selection,
  isTarget,
}: {
  readonly results: Results;
  readonly selection: Selection<Hit>;
  /** Whether Enter and Down in the field go to the first result. */
  readonly isTarget: boolean;
}) {
  const t = useT();
  const closeId = useId();
  const search = searchOf(useChat());
  const { searching, failure, cursor, found, incomplete, tab, type } = useStore(search.store);
  useRooms(hits);
  const isFiles = tab === "files";
  const countOf = (count: number) =>
    isFiles
      ? t("search.files.count", { count })
      : t(cursor === undefined ? "search.count" : "search.count.more", { count });
  const isDone = !searching && failure === null && found !== "";
  const none = t(isFiles ? "search.files.none" : "search.count.none");
  const list = {
    query: found,
    selection,
    tabStop: selection.selected ?? hits[0],
    target: isTarget ? hits[0] : undefined,
  };
  return (
    <div aria-busy={isTarget && searching}>
      <section aria-label={t(isFiles ? "search.files" : "search.messages")}>
        <p role="status" className="sr-only">
          {isDone ? (hits.length === 0 ? none : countOf(hits.length)) : ""}
        </p>
        {incomplete && found !== "" && (
          <p role="status" className="py-1 text-sm text-ink-soft">
            {t("search.incomplete")}
          </p>
        )}
        {exact.length > 0 && (
          <>
            <h2 className="pt-2 pb-1 text-sm font-semibold">
              {isFiles ? t("search.files") : countOf(exact.flatMap((group) => group.hits).length)}
            </h2>
            <HitList groups={exact} {...list} />
          </>
        )}
        {isDone && hits.length === 0 && cursor === undefined && (
          <Empty
            icon={<SearchX size={22} aria-hidden="true" />}
            title={
              isFiles
                ? none
                : t("search.messages.none", { query: found.replace(/^(.{80}).+/su, "$1…") })
            }
            {...(/\s/u.test(found) && { hint: t("search.none.hint") })}
          />
        )}
        {failure !== null && <Failure failure={failure} />}
        {/* Loading on scroll would push the close matches away, or read every page for a rare file type. */}
        {cursor !== undefined && failure === null && (
          <NextPage isAutomatic={close.length === 0 && !(isFiles && type !== "all")} />
        )}
      </section>
      {close.length > 0 && (
        <section aria-labelledby={closeId}>
          <h2 id={closeId} className="pt-3 pb-1 text-sm font-semibold">
            {t("search.close")}
          </h2>
          <HitList groups={close} {...list} />
        </section>
      )}
      {searching && (
        <div className="flex justify-center p-4">
          <Spinner label={t("search.searching")} />
        </div>
      )}
    </div>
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

/** Loads the next page on click, and with `isAutomatic` also on scroll. */
function NextPage({ isAutomatic }: { readonly isAutomatic: boolean }) {
  const t = useT();
  const search = searchOf(useChat());
  const { searching } = useStore(search.store);
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (
      !isAutomatic ||
      searching ||
      end.current === null ||
      typeof IntersectionObserver === "undefined"
    ) {
      return;
    }
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && search.loadMore(),
      { root: end.current.closest("[data-scroller]"), rootMargin: PRELOAD_MARGIN },
    );
    observer.observe(end.current);
    return () => observer.disconnect();
  }, [isAutomatic, searching, search]);
  return (
    <div ref={end} className="flex justify-center py-2">
      <Button aria-disabled={searching} onClick={() => search.loadMore()}>
        {t("app.more")}
      </Button>
    </div>
  );
}

/** Loads the rooms that are not in the room list yet, because each result shows its room. */
function useRooms(hits: readonly Hit[]): void {
  const chat = useChat();
  useEffect(() => {
    const { rooms, missingRooms } = chat.store.getState();
    for (const roomId of new Set(hits.map(({ to }) => to.roomId))) {
      if (!rooms.has(roomId) && !missingRooms.has(roomId)) {
        void chat.rooms.loadOne(roomId);
      }
    }
  }, [chat, hits]);
}
