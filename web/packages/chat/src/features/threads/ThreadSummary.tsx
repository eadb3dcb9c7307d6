import type { Message } from "@kodama/client";
import { AvatarStack, Link } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { useChat } from "../../chat/context";
import { useServerList } from "../../chat/store/serverList";
import { findThread } from "../../chat/store/threads";
import { useUsers } from "../../chat/store/useUsers";
import { useAgentThread } from "../agents/agentThreads";
import { SessionStatus } from "../agents/SessionStatus";

/** The thread summary below a message: participants, reply count and time of the last reply. */
export default function ThreadSummary({ message }: { readonly message: Message }) {
  const { replies } = message;
  return replies === undefined || replies.count === 0 ? null : (
    <Line message={message} replies={replies} />
  );
}

function Line({
  message: { roomId, seq, messageType },
  replies: { count, lastAt, userIds },
}: {
  readonly message: Message;
  readonly replies: NonNullable<Message["replies"]>;
}) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const users = useUsers(userIds);
  const { threads } = useChat();
  const agent = useAgentThread(roomId, seq);
  const unread = useServerList(threads.list, (all) => findThread(all, roomId, seq)?.unread ?? 0);
  return (
    <Link
      to={{ page: "room", roomId, panel: "thread", root: seq }}
      className="mt-0.5 flex min-h-7 w-fit max-w-full items-center gap-2 rounded-lg pe-2 text-fine hover:bg-wash max-md:min-h-11"
    >
      <AvatarStack users={users} size="tiny" />
      <span className="shrink-0 font-semibold text-accent-text">
        {t("thread.replies", { count })}
      </span>
      {unread > 0 && (
        <span className="size-2 shrink-0 rounded-full bg-moss">
          <span className="sr-only">{t("thread.unread", { count: unread })}</span>
        </span>
      )}
      <span className="truncate text-ink-faint">
        {(messageType !== "deleted" && agent?.title) ||
          t("thread.last", { time: dates.brief(new Date(lastAt), today) })}
      </span>
      <SessionStatus status={agent?.status} />
    </Link>
  );
}
