import { roomTitle, useChat, useChatState, useName } from "@kodama/chat";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";

export function UserName({ userId }: { readonly userId: string }) {
  const name = useName(userId);
  // The target of some actions is the ID of something else.
  const isUnknown = useChatState((state) => state.hiddenUsers.has(userId));
  return <UserText text={isUnknown ? userId : name} />;
}

/** Falls back to the name in the entry, or the ID, for a room that the administrator is not in. */
export function RoomName({
  roomId,
  name,
}: {
  readonly roomId: string;
  readonly name?: string | undefined;
}) {
  const t = useT();
  const room = useChatState((state) => state.rooms.get(roomId));
  return <UserText text={room ? roomTitle(room, t) : (name ?? t("adminRooms.id", { roomId }))} />;
}

/** A public channel whose name is not in the entry. */
export function ChannelName({ roomId }: { readonly roomId: string }) {
  const { api } = useChat().client;
  const isKnown = useChatState((state) => state.rooms.has(roomId));
  const room = useLoad((signal) => api.room(roomId, { signal }), [api, roomId], {
    enabled: !isKnown,
  });
  const isLoading = !isKnown && room.value === undefined && room.failure == null;
  return <RoomName roomId={roomId} name={isLoading ? "…" : (room.value?.name ?? undefined)} />;
}

/** Renders text supplied by a user or an integration. */
export function UserText({ text }: { readonly text: string }) {
  return (
    <bdi translate="no" className="min-w-0 wrap-anywhere">
      {text}
    </bdi>
  );
}
