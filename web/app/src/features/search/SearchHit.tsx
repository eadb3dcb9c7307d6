import {
  useChatState,
  useIsBlocked,
  useIsHiddenByBlock,
  useName,
  useRoomTitle,
} from "@kodama/chat";
import { forwardedText, ownText, usePreview, useSummary } from "@kodama/chat/content";
import { parseWithSource, useParser } from "@kodama/chat/markdown";
import { AccountBadge } from "@kodama/chat/users";
import type { Room, SearchResult } from "@kodama/client";
import { Avatar, userColor } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { MessagesSquare } from "lucide-react";
import { memo, useMemo } from "react";
import { useDisplayNames } from "./displayNames";
import { FoundFile } from "./FoundFile";
import { Highlighted } from "./Highlighted";
import { highlightedSnippet, highlightedSummary } from "./highlight";
import type { Hit } from "./results";

/** The content of a result's row: author, room, time, and excerpts with the matches highlighted. */
export const SearchHit = memo(function Content({
  message,
  file,
  context,
  query,
}: Pick<Hit, "message" | "context"> & { readonly file: Hit["file"]; readonly query: string }) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const { roomId, userId, timestamp, threadSeq, forwarded, replies } = message;
  const name = useName(userId);
  const room = useChatState((state) => state.rooms.get(roomId));
  const isHidden = useIsHiddenByBlock(message) && !room?.peer;
  const hidesForward = useIsBlocked(forwarded?.userId);
  const files = [...(message.files ?? []), ...((!hidesForward && forwarded?.files) || [])].filter(
    ({ fileId }) => !file || fileId === file.fileId,
  );
  const at = new Date(timestamp);
  return (
    <>
      <span
        {...userColor(userId)}
        className="flex min-w-0 items-center gap-1.5 text-fine text-ink-soft"
      >
        <Avatar id={userId} name={name} size="tiny" />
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
      {context && context.seq < message.seq && <HitContext message={context} />}
      {isHidden || (file && files.length === 0) ? (
        <span className="text-sm text-ink-soft">{t("message.blocked")}</span>
      ) : (
        <>
          {(!file || message.matches) &&
            ownText(message) &&
            !message.call &&
            !message.streaming && <HitText message={message} />}
          {!file && <HitExtras message={message} query={query} />}
          {files.map((shown) => (
            <FoundFile
              key={shown.fileId}
              file={shown}
              match={message.fileMatches?.find(({ fileId }) => fileId === shown.fileId)}
              query={query}
            />
          ))}
        </>
      )}
      {context && context.seq > message.seq && <HitContext message={context} />}
      {!file && replies && (
        <span className="text-xs text-ink-soft">
          {t("thread.replies", { count: replies.count })}
        </span>
      )}
    </>
  );
});

/** The first message of a thread and its reply count, above the replies that match. */
export const ThreadHeading = memo(function Heading({ root }: { readonly root: SearchResult }) {
  const t = useT();
  return (
    <p className="flex items-start gap-1.5 px-2.5 pt-2 text-ink-soft">
      <MessagesSquare
        size={15}
        role="img"
        aria-label={t("thread.title")}
        className="mt-0.5 shrink-0"
      />
      <Quotation message={root} />
      {root.replies && (
        <span className="mt-0.5 shrink-0 text-xs">
          {t("thread.replies", { count: root.replies.count })}
        </span>
      )}
    </p>
  );
});

/** Quotes the nearby message that makes a result match, such as the question that it answers. */
function HitContext({ message }: { readonly message: SearchResult }) {
  const name = useName(message.userId);
  return (
    <blockquote className="flex items-start gap-1.5 border-s-2 border-line-strong ps-2 text-ink-soft">
      <bdi translate="no" className="max-w-1/3 shrink-0 truncate text-fine font-semibold">
        {name}
      </bdi>
      <Quotation message={message} />
    </blockquote>
  );
}

/** The short text of a message that is not a result itself. */
function Quotation({ message }: { readonly message: SearchResult }) {
  const t = useT();
  const preview = usePreview(message);
  const isDirect = useChatState((state) => !!state.rooms.get(message.roomId)?.peer);
  const isHidden = useIsHiddenByBlock(message) && !isDirect;
  return (
    <span className="min-w-0 flex-1 *:line-clamp-2 *:text-fine">
      {isHidden ? (
        <span>{t("message.blocked")}</span>
      ) : message.matches && ownText(message) ? (
        <HitText message={message} />
      ) : (
        <span dir={textDirection(message.content, preview)}>{preview}</span>
      )}
    </span>
  );
}

/** Shows a result's room. A direct room is not named again if the peer is the author. */
function HitLocation({ room, isTheirs }: { readonly room: Room; readonly isTheirs: boolean }) {
  const t = useT();
  const title = useRoomTitle(room);
  return isTheirs ? <span>{t("sidebar.directs")}</span> : <bdi translate="no">{title}</bdi>;
}

function HitText({ message }: { readonly message: SearchResult }) {
  const reader = useParser();
  const shown = useDisplayNames(message);
  const isNote = !!message.note;
  // biome-ignore lint/correctness/useExhaustiveDependencies: read anew once it can be
  const pieces = useMemo(
    () => highlightedSnippet(shown, (text) => parseWithSource(text, isNote)),
    [shown, isNote, reader],
  );
  return (
    <span
      dir={textDirection(message.content, pieces.map(({ text }) => text).join(""))}
      lang={/[\p{sc=Hira}\p{sc=Kana}]/u.test(message.content) ? "ja" : undefined}
      className="line-clamp-3 text-sm wrap-anywhere"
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
        className="line-clamp-3 text-sm wrap-anywhere"
      >
        <Highlighted pieces={highlightedSummary(summary, query)} />
      </span>
    )
  );
}
