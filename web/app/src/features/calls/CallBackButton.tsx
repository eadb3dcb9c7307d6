import type { Room } from "@kodama/client";
import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { Button } from "@kodama/react/internal/ui/Button";
import { useRoomCall } from "./CallButton";
import { requestCall } from "./store";

/** Returns a missed call. */
export function CallBackButton({ room }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  const { canStart, isOnline, isJoined } = useRoomCall(room);
  return (
    canStart && (
      <Button
        size="small"
        disabled={isJoined || !isOnline}
        onClick={() => requestCall(chat, room.roomId)}
      >
        {t("call.back")}
      </Button>
    )
  );
}
