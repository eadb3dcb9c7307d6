import { useChat, useUsers } from "@kodama/chat";
import { useNameList } from "@kodama/chat/calls";
import type { Room } from "@kodama/client";
import { AvatarStack, Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useMemo } from "react";
import { useRoomCall } from "./CallButton";
import { restoreFocus } from "./focus";
import { requestCall } from "./store";

/** Shows the participants of a room's call, unless this tab has joined it or is ringing. */
export default function OngoingCall({ room }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  const { call, isJoined } = useRoomCall(room);
  const userIds = useMemo(() => {
    // The server lists this tab for a moment after it has left.
    const connection = chat.client.connection.get();
    const ownId = connection.status === "online" && connection.sessionId;
    const others = call?.participants.filter(({ sessionId }) => sessionId !== ownId);
    return [...new Set(others?.map(({ userId }) => userId))];
  }, [chat, call]);
  const users = useUsers(userIds);
  const names = useNameList(userIds);
  if (!call || call.ring || isJoined || users.length === 0) {
    return null;
  }
  return (
    <section
      ref={restoreFocus}
      aria-label={t("call.ongoing")}
      className="flex shrink-0 items-center gap-3 border-b border-line px-3 py-2 md:ps-5 print:hidden"
    >
      <AvatarStack users={users} size="small" />
      <div className="min-w-0 flex-1 text-fine leading-snug">
        <p className="font-semibold text-accent-text">
          {t(call.meetingUrl ? "call.meeting.ongoing" : "call.ongoing")}
        </p>
        {userIds.includes(chat.client.userId) ? (
          <p className="text-ink-soft">{t("call.elsewhere")}</p>
        ) : (
          <p translate="no" className="truncate text-ink-soft">
            {names}
          </p>
        )}
      </div>
      <Button kind="primary" onClick={() => requestCall(chat, room.roomId)}>
        {t("call.join")}
      </Button>
    </section>
  );
}
