import type { CallSummary, Message } from "@kodama/client";
import { AvatarStack, cx } from "@kodama/ui";
import { Phone, PhoneMissed } from "lucide-react";
import { useContext } from "react";
import { useChat, useChatState } from "../../chat/context";
import { ExtensionsContext } from "../../chat/extensions";
import { useUsers } from "../../chat/store/useUsers";
import { useSummary } from "../../content/useSummary";
import { formatClock } from "./clock";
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
  const { CallBackButton } = useContext(ExtensionsContext);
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
      {isMissed && room && CallBackButton && <CallBackButton room={room} />}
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
