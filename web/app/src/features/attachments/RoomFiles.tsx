import { useChat, useName, useRoomMessageEvents } from "@kodama/chat";
import { FileAnchor, useFileLink } from "@kodama/chat/attachments";
import type { Message, SentFile } from "@kodama/client";
import { Empty, FileName, Link } from "@kodama/ui";
import { useDates, useFormatSize, useT, useToday } from "@kodama/ui/i18n";
import { LoadMore, usePages } from "@kodama/ui/requests";
import { Download } from "lucide-react";
import { useCallback } from "react";
import { FileThumbnail } from "./FileThumbnail";

const PAGE_SIZE = 30;

/** Lists the files shared in a room, newest first. */
export function RoomFiles({ roomId }: { readonly roomId: string }) {
  const t = useT();
  const { client } = useChat();

  const load = useCallback(
    async (cursor: string | undefined, signal: AbortSignal) => {
      const range = { limit: PAGE_SIZE, cursor };
      const { files, nextCursor } = await client.api.files.list(roomId, range, { signal });
      return { items: files, nextCursor };
    },
    [client, roomId],
  );
  const pages = usePages(load);
  const { items, change } = pages;

  useRoomMessageEvents(roomId, (message) => {
    if (message.files || message.messageType === "deleted") {
      change((before) => withMessage(before, message));
    }
  });
  return (
    <section aria-label={t("files.title")} className="px-2 pt-3">
      {items.length === 0 && !pages.loading && pages.failure == null && (
        <Empty title={t("files.empty")} />
      )}
      <ul>
        {items.map((file) => (
          <li key={file.fileId}>
            <FileItem roomId={roomId} file={file} />
          </li>
        ))}
      </ul>
      <LoadMore pages={pages} />
    </section>
  );
}

/** Prepends the files of a new message, or removes those of a deleted one. */
function withMessage(files: readonly SentFile[], message: Message): readonly SentFile[] {
  const { seq, userId, timestamp } = message;
  if (message.messageType === "deleted") {
    return files.filter((file) => file.seq !== seq);
  }
  const isNew = files.every((file) => file.seq < seq);
  const own = isNew ? [...(message.files ?? [])].reverse() : [];
  return [...own.map((file) => ({ ...file, seq, userId, timestamp })), ...files];
}

function FileItem({ roomId, file }: { readonly roomId: string; readonly file: SentFile }) {
  const t = useT();
  const size = useFormatSize();
  const dates = useDates();
  const today = useToday();
  const sender = useName(file.userId);
  const isDeleted = useFileLink(file.fileId)[0].status === "deleted";
  return (
    <div className="relative flex min-h-13 items-center gap-3 rounded-lg px-3 py-1.5 hover:bg-hover">
      <FileThumbnail file={file} />
      <div className="min-w-0 flex-1 leading-snug">
        <Link
          to={{ page: "room", roomId, seq: file.seq }}
          aria-label={file.name}
          className="block text-sm font-medium after:absolute after:inset-0 after:rounded-lg"
        >
          <FileName name={file.name} />
        </Link>
        <p className="truncate text-xs text-ink-faint">
          <bdi translate="no">{sender}</bdi>
          <span>{` · ${dates.brief(new Date(file.timestamp), today)} · ${size(file.size)}`}</span>
        </p>
        {isDeleted && <p className="text-xs text-ink-soft">{t("file.deleted")}</p>}
      </div>
      {!isDeleted && (
        <FileAnchor
          file={file}
          className="relative z-1 flex size-9 shrink-0 items-center justify-center rounded-lg text-ink-soft hover:bg-press max-md:size-11"
        >
          <Download size={18} aria-hidden="true" />
        </FileAnchor>
      )}
    </div>
  );
}
