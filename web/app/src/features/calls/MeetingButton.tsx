import { useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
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
