import { roomTitle, useChat, useChatState, useName } from "@kodama/chat";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";

/** Entries store only IDs, so an erased user has no name here either. The tooltip has the ID. */
export function UserName({ userId }: { readonly userId: string }) {
  return <UserText text={useName(userId)} id={userId} />;
}

/** Uses the name in the entry for a room that the administrator is not in. A direct room has none. */
export function RoomName({
  roomId,
  name,
}: {
  readonly roomId: string;
  readonly name?: string | undefined;
}) {
  const t = useT();
  const room = useChatState((state) => state.rooms.get(roomId));
  return (
    <UserText text={room ? roomTitle(room, t) : (name ?? t("audit.unnamedRoom"))} id={roomId} />
  );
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
export function UserText({ text, id }: { readonly text: string; readonly id?: string }) {
  return (
    <bdi translate="no" title={id} className="min-w-0 wrap-anywhere">
      {text}
    </bdi>
  );
}
