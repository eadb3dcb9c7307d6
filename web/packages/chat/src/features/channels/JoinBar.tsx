import type { Room } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useChat } from "../../chat/context";
import { useRoomTitle } from "../../chat/store/names";
import { usePreviewRefresh } from "./usePreviewRefresh";

/** Replaces the composer in the preview of a channel or of one of its threads. */
export default function JoinBar({
  room,
  rootSeq,
}: {
  readonly room: Room;
  readonly rootSeq?: number | undefined;
}) {
  const t = useT();
  const chat = useChat();
  const title = useRoomTitle(room);
  const joining = useAction();
  usePreviewRefresh(room, rootSeq === undefined);
  return (
    <div className="shrink-0 border-t border-line bg-wash px-4 pt-3 pb-[max(0.75rem,env(safe-area-inset-bottom))] print:hidden">
      <div className="flex flex-wrap items-center justify-center gap-x-4 gap-y-2">
        <p className="min-w-0 text-center text-sm wrap-anywhere text-ink-soft">
          {t(room.archived ? "room.join.archived" : "room.join.hint", { name: title })}
        </p>
        <Button
          kind="primary"
          busy={joining.busy}
          onClick={() => void joining.run(() => chat.rooms.join(room.roomId))}
        >
          {joining.busy ? t("room.joining") : t("room.join")}
        </Button>
      </div>
      {joining.error !== null && <ErrorNotice>{joining.error}</ErrorNotice>}
    </div>
  );
}
