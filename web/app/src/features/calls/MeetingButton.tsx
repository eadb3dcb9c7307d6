import type { Room } from "@kodama/client";
import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { useLoad } from "@kodama/react/internal/requests/useLoad";
import { Button } from "@kodama/react/internal/ui/Button";
import { Video } from "lucide-react";
import { useRoomCall } from "./CallButton";
import { requestCall } from "./store";

/** Starts a meeting in an external service. Shown only if the team has a link template. */
export function MeetingButton({ room }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  const { call, canStart, isOnline } = useRoomCall(room);
  const server = useLoad((signal) => chat.client.api.server({ signal }), [chat]);
  return (
    server.value?.meetings === true &&
    canStart && (
      <Button
        disabled={call !== undefined || !isOnline}
        onClick={() => requestCall(chat, room.roomId, true)}
        className="mx-5 my-2"
      >
        <Video size={17} aria-hidden="true" />
        <span>{t("call.meeting.start")}</span>
      </Button>
    )
  );
}
