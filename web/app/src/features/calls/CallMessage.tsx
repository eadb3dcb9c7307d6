import type { CallSummary, Message, Room } from "@kodama/client";
import { Phone, PhoneMissed } from "lucide-react";
import { useChat, useChatState } from "../../chat/context";
import { useUsers } from "../../chat/store/useUsers";
import { useSummary } from "../../content/useSummary";
import { useT } from "../../i18n/i18n";
import { AvatarStack } from "../../ui/AvatarStack";
import { Button } from "../../ui/Button";
import { cx } from "../../ui/classes";
import { useRoomCall } from "./CallButton";
import { formatClock } from "./clock";
import { requestCall } from "./store";
import { useNameList } from "./useNameList";

/** The message that the server posts when a call ends. */
export default function CallMessage({
  id,
  message,
}: {
  readonly id: string;
  readonly message: Message;
}) {
  const label = useSummary(message);
  const { userId } = useChat().client;
  const room = useChatState(({ rooms }) => rooms.get(message.roomId));
  const { call } = message;
  const isMissed = call?.missed && message.userId !== userId;
  const Icon = call?.missed ? PhoneMissed : Phone;
  return (
    <div className="flex min-h-12 w-fit max-w-full flex-wrap items-center gap-x-3 gap-y-1 rounded-2xl border border-line px-3.5 py-1.25">
      <p id={id} className="flex items-center gap-2.5 font-semibold">
        <Icon
          size={17}
          aria-hidden="true"
          className={cx("shrink-0", isMissed ? "text-danger" : "text-ink-soft")}
        />
        <span>{label}</span>
      </p>
      {call && !call.missed && <Summary call={call} />}
      {isMissed && room && <CallBackButton room={room} />}
    </div>
  );
}

function Summary({ call }: { readonly call: CallSummary }) {
  const users = useUsers(call.userIds);
  const names = useNameList(call.userIds);
  return (
    <>
      <span className="tabular text-fine text-ink-soft">{formatClock(call.durationS)}</span>
      <span role="img" aria-label={names} title={names} className="flex">
        <AvatarStack users={users} size="tiny" />
      </span>
    </>
  );
}

function CallBackButton({ room }: { readonly room: Room }) {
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
