import type { Room } from "@kodama/client";
import { useChat, useChatState } from "@kodama/react/internal/chat/context";
import { isNotes } from "@kodama/react/internal/chat/store/names";
import { canPost } from "@kodama/react/internal/features/messages/permissions";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { IconButton } from "@kodama/react/internal/ui/Button";
import { Phone } from "lucide-react";
import { useStore } from "zustand";
import { preloadCalls } from "./Calls";
import { ownCallOf, requestCall } from "./store";

/** Returns the call of a room, and what the user can do about calls there. */
export function useRoomCall(room: Room) {
  const chat = useChat();
  const { roomId, role, peer } = room;
  const canAnswer = !(isNotes(room) || peer?.bot || peer?.former || peer?.deactivated);
  return {
    call: useChatState(({ calls }) => calls.get(roomId)),
    canStart: useChatState(() => role !== null && canAnswer && canPost(chat, room)),
    isOnline: useChatState(({ connection }) => connection.status === "online"),
    isJoined: useStore(ownCallOf(chat), ({ call }) => call?.roomId === roomId),
  };
}

/** The button in the room header that starts or joins a call. */
export function CallButton({ room }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  const { call, canStart, isOnline, isJoined } = useRoomCall(room);
  return (
    (call || canStart) && (
      <IconButton
        label={t(isJoined ? "call.ongoing" : call ? "call.joinCall" : "call.start")}
        disabled={isJoined || !isOnline}
        onMouseEnter={preloadCalls}
        onClick={() => requestCall(chat, room.roomId)}
        className="max-md:size-11"
      >
        <Phone size={18} strokeWidth={1.75} aria-hidden="true" />
      </IconButton>
    )
  );
}
