import type { Room, SearchResult } from "@kodama/client";
import { Paperclip } from "lucide-react";
import { memo, useMemo } from "react";
import { useStore } from "zustand";
import { useChat, useChatState, useIsBlocked } from "../../chat/context";
import { useName, useRoomTitle } from "../../chat/store/names";
import { fileNames, forwardedText, ownText } from "../../content/parts";
import { useSummary } from "../../content/useSummary";
import { useDates } from "../../i18n/dates";
import { useT } from "../../i18n/i18n";
import { useToday } from "../../i18n/today";
import { parseWithSource, useParser } from "../../markdown/parse";
import { textDirection } from "../../text/textDirection";
import { Avatar } from "../../ui/Avatar";
import { Link } from "../../ui/Link";
import { READABLE_ITEM } from "../../ui/listNavigation";
import { userColor } from "../../ui/userColor";
import { routeOf } from "../messages/navigation";
import { AccountBadge } from "../users/UserBadges";
import { useDisplayNames } from "./displayNames";
import {
  type Fragment,
  highlightedName,
  highlightedSnippet,
  highlightedSummary,
} from "./highlight";
import { searchOf } from "./plugin";

/** A search result: author, room, time, and a snippet with the matches highlighted. */
export const SearchHit = memo(function Hit({ message }: { readonly message: SearchResult }) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const search = searchOf(useChat());
  const { roomId, userId, messageId, timestamp, messageType, threadSeq, forwarded } = message;
  const name = useName(userId);
  const isBlocked = useIsBlocked(userId);
  const hidesForward = useIsBlocked(forwarded?.userId);
  const room = useChatState((state) => state.rooms.get(roomId));
  const isHidden = isBlocked && !room?.peer;
  const at = new Date(timestamp);
  // The text of a file-only message already consists of the file names.
  const found = useStore(search.store, (state) => state.found);
  const names =
    messageType === "file"
      ? []
      : fileNames(message, hidesForward ? undefined : forwarded).flatMap((file, i) => [
          ...(i === 0 ? [] : [{ text: ", ", isMatch: false }]),
          ...highlightedName(file, found),
        ]);
  const keep = () => {
    search.recent.add(search.store.getState().text);
    search.returnTo = { messageId };
  };
  return (
    <Link
      {...READABLE_ITEM}
      {...userColor(userId)}
      to={routeOf(message)}
      data-message={messageId}
      onFocus={keep}
      onClick={keep}
      className="grid grid-cols-[2.25rem_minmax(0,1fr)] gap-x-3 rounded-xl px-2 py-2.5 outline-offset-[-2px] hover:bg-wash"
    >
      <Avatar id={userId} name={name} className="row-span-2 mt-0.5" />
      <span className="flex min-w-0 items-baseline gap-2 text-fine text-ink-faint">
        <bdi translate="no" className="max-w-1/2 shrink-0 truncate font-semibold text-name">
          {name}
        </bdi>
        <AccountBadge userId={userId} />
        <span className="min-w-0 truncate">
          {room && <HitLocation room={room} isTheirs={room.peer?.userId === userId} />}
          {threadSeq !== undefined && <span>{` · ${t("thread.title")}`}</span>}
        </span>
        <time
          dateTime={timestamp}
          title={dates.full(at)}
          className="tabular ms-auto shrink-0 text-xs"
        >
          {dates.brief(at, today)}
        </time>
      </span>
      <span className="min-w-0">
        {isHidden ? (
          <span className="text-ink-faint">{t("message.blocked")}</span>
        ) : (
          <>
            {(messageType === "file" ||
              (ownText(message) && !message.call && !message.streaming)) && (
              <HitText message={message} />
            )}
            <HitExtras message={message} query={found} />
          </>
        )}
        {!isHidden && names.length > 0 && (
          <span translate="no" className="flex items-center gap-1.5 text-fine text-ink-faint">
            <Paperclip size={14} aria-hidden="true" className="shrink-0" />
            <span className="truncate">
              <Highlighted pieces={names} />
            </span>
          </span>
        )}
      </span>
    </Link>
  );
});

/** Shows a result's room. A direct room is not named again if the peer is the author. */
function HitLocation({ room, isTheirs }: { readonly room: Room; readonly isTheirs: boolean }) {
  const t = useT();
  const title = useRoomTitle(room);
  return isTheirs ? <span>{t("sidebar.directs")}</span> : <bdi translate="no">{title}</bdi>;
}

function HitText({ message }: { readonly message: SearchResult }) {
  const reader = useParser();
  const shown = useDisplayNames(message);
  // biome-ignore lint/correctness/useExhaustiveDependencies: read anew once it can be
  const pieces = useMemo(() => highlightedSnippet(shown, parseWithSource), [shown, reader]);
  return (
    <span
      dir={textDirection(message.content, pieces.map(({ text }) => text).join(""))}
      lang={/[\p{sc=Hira}\p{sc=Kana}]/u.test(message.content) ? "ja" : undefined}
      className="line-clamp-3 text-body wrap-anywhere"
    >
      <Highlighted pieces={pieces} />
    </span>
  );
}

/** Shows the summary without the author's text and the files, which have their own lines. */
function HitExtras({ message, query }: { readonly message: SearchResult; readonly query: string }) {
  const extras = useMemo(() => {
    const forwarded = message.forwarded && {
      ...message.forwarded,
      content: forwardedText(message),
      files: [],
    };
    return { ...message, content: "", files: [], ...(forwarded && { forwarded }) };
  }, [message]);
  const summary = useSummary(extras);
  return (
    summary && (
      <span
        dir={textDirection(forwardedText(message), summary)}
        className="line-clamp-3 text-body wrap-anywhere"
      >
        <Highlighted pieces={highlightedSummary(summary, query)} />
      </span>
    )
  );
}

function Highlighted({ pieces }: { readonly pieces: readonly Fragment[] }) {
  return pieces.map(({ text, isMatch }, i) => {
    const key = i;
    return isMatch ? (
      <mark
        key={key}
        className="bg-transparent font-bold text-inherit underline decoration-moss decoration-2 underline-offset-[0.22em]"
      >
        {text}
      </mark>
    ) : (
      <span key={key}>{text}</span>
    );
  });
}
