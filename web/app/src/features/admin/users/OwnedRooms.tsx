import { useChat, useChatState } from "@kodama/chat";
import type { OwnedRoom, UserAccount } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { useId, useState } from "react";
import { ChangeOwnerDialog } from "../rooms/ChangeOwnerDialog";

/** The server's limit for one request. */
const MAX_OWNERS = 100;
const MAX_SHOWN = 10;

/** Lists the rooms that deactivating these users leaves without an owner, and offers to hand them over. */
export function OwnedRooms({ users }: { readonly users: readonly UserAccount[] }) {
  const t = useT();
  const { rooms: api } = useChat().client.api.admin;
  const isAdmin = useChatState((state) => state.self.admin === true);
  const [userIds] = useState(() => users.map(({ userId }) => userId));
  const loaded = useLoad(
    async (signal) => {
      const found: OwnedRoom[] = [];
      for (
        let start = 0;
        start < userIds.length && found.length <= MAX_SHOWN;
        start += MAX_OWNERS
      ) {
        const owners = userIds.slice(start, start + MAX_OWNERS);
        found.push(...(await api.ownedBy(owners, MAX_SHOWN + 1, { signal })));
      }
      return found;
    },
    [api, userIds],
    { enabled: isAdmin },
  );
  if (!isAdmin) {
    // A user manager may not see the names of private rooms.
    return <p className="phrases text-sm text-ink-soft">{t("ownedRooms.unknown")}</p>;
  }
  const rooms = loaded.value ?? [];
  return rooms.length === 0 ? (
    <LoadStatus of={loaded} />
  ) : (
    <div className="rounded-lg bg-warn-soft px-3 py-2 text-sm">
      <p className="phrases text-warn-ink">{t("ownedRooms.hint")}</p>
      <ul>
        {rooms.slice(0, MAX_SHOWN).map((room) => (
          <Row
            key={room.roomId}
            room={room}
            onChoose={(ownerId) => api.change(room.roomId, { ownerId }).then(loaded.reload)}
          />
        ))}
      </ul>
      {rooms.length > MAX_SHOWN && <p className="phrases text-warn-ink">{t("ownedRooms.more")}</p>}
    </div>
  );
}

function Row({
  room,
  onChoose,
}: {
  readonly room: OwnedRoom;
  readonly onChoose: (userId: string) => Promise<unknown>;
}) {
  const t = useT();
  const id = useId();
  const [isChoosing, setChoosing] = useState(false);
  const name = room.name ?? t("room.unnamed");
  return (
    <li className="flex min-h-11 items-center gap-2">
      <bdi id={id} translate="no" className="min-w-0 flex-1 truncate font-semibold">
        {name}
      </bdi>
      <Button size="small" aria-describedby={id} onClick={() => setChoosing(true)}>
        {t("adminRooms.owner")}
      </Button>
      {isChoosing && (
        <ChangeOwnerDialog
          roomId={room.roomId}
          name={name}
          onChoose={onChoose}
          onClose={() => setChoosing(false)}
        />
      )}
    </li>
  );
}
