import type { FollowedThread, Room } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { ArrowUp } from "lucide-react";
import { useChat } from "../../../chat/context";
import { markRead, markRoomsRead } from "../../../chat/store/markAsRead";

const BUTTON = "inline-flex min-h-9 items-center gap-2 px-4 hover:bg-accent-hover max-md:min-h-11";

/** Offers to read the unread messages that a jump has skipped, or to mark them as read. */
export default function SkippedUnread({
  room,
  thread,
  busy,
  onGo,
}: {
  readonly room: Room;
  /** The thread that has the unread messages, if the room does not. */
  readonly thread?: FollowedThread;
  readonly busy?: boolean;
  readonly onGo: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const { roomId, lastSeq: seq } = room;
  const mark = () =>
    thread
      ? markRead(chat, [{ roomId, threads: [{ threadSeq: thread.message.seq, seq }] }])
      : markRoomsRead(chat, [room]);
  return (
    <div className="rise pointer-events-auto flex rounded-full bg-accent text-sm font-semibold text-accent-ink shadow-raised">
      <button type="button" disabled={busy} onClick={onGo} className={`${BUTTON} rounded-s-full`}>
        <ArrowUp size={16} aria-hidden="true" className="shrink-0" />
        <span>{t("history.firstUnread", { count: (thread ?? room).unread })}</span>
      </button>
      <button
        type="button"
        onClick={() => void mark()}
        className={`${BUTTON} rounded-e-full border-s border-current/30`}
      >
        {t("history.markRead")}
      </button>
    </div>
  );
}
