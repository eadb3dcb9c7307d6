import { useChat, useChatState, useRoomName } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { mayInviteTo } from "./invitations";

/** Selects the rooms that invited users will join, among those that the user may invite to. */
export function RoomPicker({
  chosen,
  onChange,
}: {
  readonly chosen: readonly string[];
  readonly onChange: (roomIds: readonly string[]) => void;
}) {
  const t = useT();
  const all = useChatState((state) => state.rooms);
  const chat = useChat();
  const cursor = useChatState((state) => state.roomsCursor);
  // Each page changes the cursor, until all rooms are loaded.
  const rest = useLoad(async () => cursor && chat.rooms.loadMore(), [chat, cursor], {
    enabled: cursor !== undefined,
  });
  const rooms = [...all.values()].filter(mayInviteTo);
  if (rooms.length === 0 && cursor === undefined) {
    return null;
  }
  return (
    <fieldset className="py-2">
      <legend className="float-left w-full mb-1">{t("invite.rooms")}</legend>
      <ul className="quiet-scroll clear-both max-h-48 overflow-y-auto">
        {rooms.map((room) => (
          <li key={room.roomId}>
            <label className="flex min-h-11 items-center gap-3 rounded-lg px-2 hover:bg-wash md:min-h-9">
              <input
                type="checkbox"
                checked={chosen.includes(room.roomId)}
                onChange={(event) =>
                  onChange(
                    event.target.checked
                      ? [...chosen, room.roomId]
                      : chosen.filter((roomId) => roomId !== room.roomId),
                  )
                }
                className="size-4.5 shrink-0 accent-ink"
              />
              <RoomName room={room} />
            </label>
          </li>
        ))}
      </ul>
      <LoadStatus of={rest} />
    </fieldset>
  );
}

function RoomName({ room }: { readonly room: Room }) {
  const name = useRoomName(room);
  return (
    <span translate="no" className="min-w-0 truncate">
      <bdi>{name}</bdi>
    </span>
  );
}
