import { isNotes, useChat, useChatState } from "@kodama/chat";
import { canPost } from "@kodama/chat/messages";
import type { Room } from "@kodama/client";
import { IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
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
