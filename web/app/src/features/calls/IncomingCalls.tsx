import { useChat, useChatState, useName } from "@kodama/chat";
import type { RoomCall } from "@kodama/client";
import { Avatar, Button, cx, userColor } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Phone, PhoneOff } from "lucide-react";
import { useEffect, useId } from "react";
import { createPortal } from "react-dom";
import { useStore } from "zustand";
import { restoreFocus } from "./focus";
import { RoomTitle } from "./RoomTitle";
import { ownCallOf, requestCall } from "./store";
import { useRingtone } from "./useRingtone";

/** Further calls appear when one of these stops ringing. */
const MAX_SHOWN = 2;

/** The ringing calls. They never take the focus, because a user who is typing would answer one. */
export function IncomingCalls() {
  const chat = useChat();
  const { call: own, failure } = useStore(ownCallOf(chat));
  const calls = [...useChatState((state) => state.calls).values()];
  const ringing = calls.filter(({ ring, roomId }) => ring && roomId !== own?.roomId);
  // The user may also be talking in another tab or on another device.
  const isTalking = calls.some(({ participants }) =>
    participants.some(({ userId }) => userId === chat.client.userId),
  );
  const ringtone = isTalking ? "waiting" : "incoming";
  useRingtone(ringing.length > 0 ? ringtone : undefined);
  return (
    ringing.length > 0 &&
    // A modal dialog disables the page and closes at a click outside it. These cards are exempt.
    createPortal(
      <div
        data-part="ringing"
        onPointerDown={(event) => event.stopPropagation()}
        className={cx(
          "pointer-events-auto fixed inset-x-3 z-60 flex flex-col gap-2 md:inset-e-6 md:inset-s-auto md:w-80 print:hidden",
          own || failure ? "bottom-24" : "top-16 md:top-20",
        )}
      >
        {ringing.slice(0, MAX_SHOWN).map((call) => (
          <IncomingCall key={call.callId} call={call} isSecond={own !== undefined} />
        ))}
      </div>,
      document.body,
    )
  );
}

function IncomingCall({ call, isSecond }: { readonly call: RoomCall; readonly isSecond: boolean }) {
  const t = useT();
  const chat = useChat();
  const id = useId();
  const { roomId } = call;
  const callerId = call.participants[0]?.userId ?? "";
  const name = useName(callerId);
  const room = useChatState(({ rooms }) => rooms.get(roomId));
  useEffect(() => {
    if (!room) {
      void chat.rooms.loadOne(roomId);
    }
  }, [chat, room, roomId]);
  return (
    <div
      {...userColor(callerId)}
      ref={restoreFocus}
      role="alertdialog"
      aria-label={t("call.incoming")}
      aria-describedby={id}
      className="rise rounded-2xl bg-raise p-4 shadow-lift forced-colors:border"
    >
      <div className="flex items-center gap-3.5">
        <span className="relative flex">
          <span className="absolute inset-0 rounded-full border-2 border-rim motion-safe:animate-[answer_1.3s_ease-out_infinite]" />
          <Avatar id={callerId} name={name} />
        </span>
        <div id={id} role="alert" className="min-w-0">
          <p translate="no" className="truncate text-base leading-snug font-bold">
            <bdi>{name}</bdi>
          </p>
          <p className="truncate text-fine text-ink-soft">
            <span>{t(call.meetingUrl ? "call.meeting.incoming" : "call.incoming")}</span>
            {room && !room.peer && (
              <>
                <span> · </span>
                <RoomTitle room={room} />
              </>
            )}
          </p>
        </div>
      </div>
      {isSecond && <p className="mt-3 text-fine text-ink-soft">{t("call.second")}</p>}
      <div className="mt-4 grid grid-cols-2 gap-2">
        <Button kind="primary" onClick={() => requestCall(chat, roomId)} className="max-md:h-11">
          <Phone size={16} aria-hidden="true" />
          <span>{t("call.answer")}</span>
        </Button>
        <Button
          onClick={() =>
            void chat.attempt(() => chat.client.api.calls.decline(roomId, call.callId))
          }
        >
          <PhoneOff size={16} aria-hidden="true" />
          <span>{t("call.decline")}</span>
        </Button>
      </div>
    </div>
  );
}
