import type { Room } from "@kodama/client";
import { IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ArrowLeft, Bell, BellOff, ScrollText, X } from "lucide-react";
import { type ReactNode, Suspense } from "react";
import { useChat } from "../../chat/context";
import { useRoomTitle } from "../../chat/store/names";
import { useServerList } from "../../chat/store/serverList";
import { findThread } from "../../chat/store/threads";
import { useCachedMessage } from "../../chat/store/useCachedMessage";
import { useAgentThread } from "../agents/agentThreads";
import { SessionStatus } from "../agents/SessionStatus";
import { useSummaryDialog } from "../summaries/useSummaryDialog";

/** The thread panel next to its room. On phones it is a separate page. */
export default function ThreadPanel({
  room,
  rootSeq,
  actionsSlot,
  onClose,
  children,
}: {
  readonly room: Room;
  readonly rootSeq: number;
  readonly actionsSlot: ReactNode;
  readonly onClose: () => void;
  /** The thread's messages and composer. */
  readonly children: ReactNode;
}) {
  const t = useT();
  const chat = useChat();
  const title = useRoomTitle(room);
  const root = useCachedMessage(room.roomId, rootSeq);
  const agent = useAgentThread(room.roomId, rootSeq);
  const follows = useServerList(
    chat.threads.list,
    (all) => findThread(all, room.roomId, rootSeq) !== undefined,
  );
  const summary = useSummaryDialog(room);
  return (
    <>
      <header className="flex min-h-13 shrink-0 items-center gap-1 py-1.5 pe-1 ps-1 md:min-h-14 md:pe-3 md:ps-5">
        <IconButton label={t("thread.back")} onClick={onClose} className="size-11 md:hidden">
          <ArrowLeft size={20} aria-hidden="true" />
        </IconButton>
        <div className="min-w-0 flex-1">
          <h2 title={agent?.title} className="truncate text-base leading-snug font-bold">
            {(root?.messageType !== "deleted" && agent?.title) || t("thread.title")}
          </h2>
          <p translate="no" className="truncate text-fine leading-snug text-ink-faint">
            <bdi>{title}</bdi>
          </p>
        </div>
        <SessionStatus status={agent?.status} />
        {root?.replies && summary.open && (
          <IconButton
            label={t("summarize.action")}
            aria-haspopup="dialog"
            onClick={() => summary.open?.({ threadSeq: rootSeq })}
            className="max-md:size-11"
          >
            <ScrollText size={19} strokeWidth={1.75} aria-hidden="true" />
          </IconButton>
        )}
        {root?.replies && room.role !== null && (
          <IconButton
            label={t(follows ? "thread.unfollow" : "thread.follow")}
            onClick={() => void chat.attempt(() => chat.threads.follow(root, !follows))}
            className="max-md:size-11"
          >
            {follows ? (
              <Bell size={19} strokeWidth={1.75} aria-hidden="true" />
            ) : (
              <BellOff size={19} strokeWidth={1.75} aria-hidden="true" />
            )}
          </IconButton>
        )}
        {actionsSlot}
        <IconButton label={t("app.close")} onClick={onClose} className="max-md:hidden">
          <X size={19} strokeWidth={1.75} aria-hidden="true" />
        </IconButton>
      </header>
      {children}
      <Suspense>{summary.dialog}</Suspense>
    </>
  );
}
