import { useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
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
