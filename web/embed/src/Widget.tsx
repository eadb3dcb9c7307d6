import { Conversation, RoomList, useConnection, useRooms, useUnreadCount } from "@kodama/react";
import { useEffect, useState, useSyncExternalStore } from "react";
import { type RequestedRoom, reportUnread, requestedRoom } from "./host-page";

const wide = matchMedia("(width >= 44rem)");

function subscribeToWidth(listener: () => void): () => void {
  wide.addEventListener("change", listener);
  return () => wide.removeEventListener("change", listener);
}

/** Shows the room that the host page names, or else all of the user's rooms. */
export function Widget() {
  const requested = useSyncExternalStore(requestedRoom.subscribe, requestedRoom.get);
  return requested?.roomId || requested?.externalId ? <OneRoom {...requested} /> : <Inbox />;
}

function OneRoom({ roomId, externalId }: RequestedRoom) {
  const room = useRooms().find((room) =>
    roomId ? room.roomId === roomId : room.externalId === externalId,
  );
  const count = useUnreadCount(room?.roomId ?? "");
  useEffect(() => reportUnread(count), [count]);
  return <Conversation roomId={roomId || undefined} externalId={externalId} />;
}

/** The room list beside the selected room. A narrow frame shows one of them at a time. */
function Inbox() {
  const [roomId, setRoomId] = useState<string>();
  const isWide = useSyncExternalStore(subscribeToWidth, () => wide.matches);
  const count = useUnreadCount();
  useEffect(() => reportUnread(count), [count]);
  // Only the conversation explains why the chat is unavailable.
  const hasList = ["online", "offline"].includes(useConnection()) && (isWide || !roomId);
  return (
    <>
      {hasList && (
        <RoomList selected={roomId} onSelect={setRoomId} className={isWide ? "beside" : ""} />
      )}
      {(isWide || !hasList) && (
        <Conversation
          roomId={roomId}
          onOpenRoom={setRoomId}
          onBack={isWide ? undefined : () => setRoomId(undefined)}
        />
      )}
    </>
  );
}
