import { useCachedMessage, useChatState, useName, useRoomTitle } from "@kodama/chat";
import { usePlainText } from "@kodama/chat/content";
import { Excerpt } from "@kodama/chat/messages";
import { describeRule } from "@kodama/chat/scheduled";
import type { MessageRef, Room, ScheduledMessage } from "@kodama/client";
import { Button, Link } from "@kodama/ui";
import { type PlainKey, useCurrentLanguage, useDates, useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { useId } from "react";

export function ScheduledItem<Action extends string>({
  message,
  showsSender = false,
  actions,
  onAction,
}: {
  readonly message: ScheduledMessage;
  /** Names the sender instead of the room. */
  readonly showsSender?: boolean;
  readonly actions: readonly (readonly [Action, label: PlainKey])[];
  readonly onAction: (action: Action) => void;
}) {
  const t = useT();
  const dates = useDates();
  const language = useCurrentLanguage();
  const textId = useId();
  const { roomId, content, sendAt, threadSeq, fileIds = [], confirm, state, reason } = message;
  const room = useChatState(({ rooms }) => rooms.get(roomId));
  const text = usePlainText(content);
  const options = usePlainText(message.poll?.options.join(" / "));
  const { repeat, request, userId, previousAuthorId } = message;
  const when = dates.dateTime(new Date(sendAt));
  const details = [
    repeat ? describeRule(repeat, t, language) : when,
    repeat && state === "waiting" && t("repeat.nextAt", { when }),
    request && t(`request.kind.${request.kind}`),
    threadSeq && t("thread.title"),
    fileIds.length > 0 && t("scheduled.files", { count: fileIds.length }),
    message.poll && t("poll.title"),
    message.forward && t("forward.label"),
    confirm && t("composer.confirm"),
  ];
  return (
    <article className="px-2 pt-3">
      <p className="flex flex-wrap items-baseline gap-x-2 text-sm">
        {showsSender && userId && <Sender userId={userId} />}
        {!showsSender && (room ? <RoomLink room={room} /> : <span>{t("scheduled.noRoom")}</span>)}
        <span className="text-fine text-ink-soft">{details.filter(Boolean).join(" · ")}</span>
      </p>
      <p
        id={textId}
        dir={textDirection(content, text)}
        className="line-clamp-3 text-body wrap-anywhere"
      >
        {options ? `${text} · ${options}` : text}
      </p>
      {message.forward && <ForwardSource {...message.forward} />}
      {state === "failed" && (
        <p className="text-fine text-danger">
          <span>{`${t(repeat ? "repeat.paused" : "message.refused")} · `}</span>
          <span>
            {previousAuthorId ? <AuthorLeft userId={previousAuthorId} /> : t(reasonKey(reason))}
          </span>
        </p>
      )}
      <div className="-ms-2.5 flex flex-wrap">
        {actions.map(([action, label]) => (
          <Button
            key={action}
            kind="quiet"
            size="small"
            aria-describedby={textId}
            onClick={() => onAction(action)}
          >
            {t(label)}
          </Button>
        ))}
      </div>
    </article>
  );
}

/** The message is copied only when it is due, so this shows its current state. */
function ForwardSource({ roomId, seq }: MessageRef) {
  const source = useCachedMessage(roomId, seq);
  return <p className="flex text-fine">{source !== undefined && <Excerpt message={source} />}</p>;
}

function Sender({ userId }: { readonly userId: string }) {
  return (
    <bdi translate="no" className="truncate font-semibold">
      {useName(userId)}
    </bdi>
  );
}

function AuthorLeft({ userId }: { readonly userId: string }) {
  return useT()("repeat.authorLeft", { name: useName(userId) });
}

function RoomLink({ room }: { readonly room: Room }) {
  const title = useRoomTitle(room);
  return (
    <Link
      to={{ page: "room", roomId: room.roomId }}
      className="truncate font-semibold hover:underline"
    >
      <bdi translate="no">{title}</bdi>
    </Link>
  );
}

function reasonKey(reason: string | undefined) {
  switch (reason) {
    case "not_found":
      return "message.refused.not_member";
    case "author_deleted":
      return "repeat.authorDeleted";
    case "imported":
      return "scheduled.imported";
    case "rate_limited":
      return "composer.slow";
    case "not_allowed":
    case "blocked_word":
      return `error.${reason}` as const;
    default:
      return "message.refused.other";
  }
}
