import { useChat } from "@kodama/chat";
import type { AdminRoom, AdminRoomRange } from "@kodama/client";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad, useSearch } from "@kodama/ui/requests";
import { useCallback, useState } from "react";

const PAGE_SIZE = 200;
/** A linked room that is not within this many pages is shown by its ID. */
const MAX_PAGES = 25;

/** Selects a group's rooms among all channels and private channels. The linked ones are listed first. */
export function GroupRooms({
  chosen,
  onChange,
}: {
  readonly chosen: readonly string[];
  readonly onChange: (roomIds: readonly string[]) => void;
}) {
  const t = useT();
  const { rooms } = useChat().client.api.admin;
  const [query, setQuery] = useState("");
  const [linked] = useState(chosen);
  const [known, setKnown] = useState<ReadonlyMap<string, AdminRoom>>(new Map());
  const list = useCallback(
    async (range: AdminRoomRange, signal: AbortSignal) => {
      const page = await rooms.list(range, { signal });
      setKnown(
        (before) => new Map([...before, ...page.rooms.map((room) => [room.roomId, room] as const)]),
      );
      return page;
    },
    [rooms],
  );
  const found = useSearch(
    query.trim(),
    useCallback(
      async (query, signal) => (await list({ query, state: "live" }, signal)).rooms,
      [list],
    ),
  );

  // An administrator cannot fetch a private room by its ID, so the names come from the list.
  // If this fails, the rooms are shown by their IDs.
  useLoad(
    async (signal) => {
      let missing = linked;
      let cursor: string | undefined;
      for (let pages = 0; missing.length > 0 && pages < MAX_PAGES; pages++) {
        const page = await list({ cursor, limit: PAGE_SIZE }, signal);
        cursor = page.nextCursor;
        missing = cursor
          ? missing.filter((id) => !page.rooms.some(({ roomId }) => roomId === id))
          : [];
      }
    },
    [list, linked],
    { refresh: false },
  );

  const matches = found.items.map(({ roomId }) => roomId);
  const shown = found.query === "" ? [...new Set([...linked, ...matches, ...chosen])] : matches;
  const labelOf = (roomId: string) => {
    const room = known.get(roomId);
    return room?.name
      ? `${room.roomType === "channel" ? "#" : ""}${room.name}`
      : t("adminRooms.id", { roomId });
  };
  return (
    <div>
      <Field
        type="search"
        label={t("sidebar.label")}
        hint={t("groups.rooms.hint")}
        placeholder={t("adminRooms.search")}
        autoComplete="off"
        value={query}
        onChange={(event) => setQuery(event.target.value)}
        onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
      />
      <LoadStatus of={found} quiet />
      <ul
        aria-busy={found.searching}
        className="quiet-scroll mt-2 h-40 overflow-y-auto rounded-lg border border-line p-1"
      >
        {shown.map((roomId) => (
          <li key={roomId}>
            <label className="flex min-h-11 items-center gap-3 rounded-lg px-2 hover:bg-wash md:min-h-9">
              <input
                type="checkbox"
                checked={chosen.includes(roomId)}
                onChange={({ target }) =>
                  onChange(
                    target.checked ? [...chosen, roomId] : chosen.filter((id) => id !== roomId),
                  )
                }
                className="size-4.5 shrink-0 accent-ink"
              />
              <bdi translate="no" className="truncate">
                {labelOf(roomId)}
              </bdi>
            </label>
          </li>
        ))}
        {shown.length === 0 && !found.searching && found.failure == null && (
          <li className="p-2 text-sm text-ink-faint">{t("adminRooms.none")}</li>
        )}
      </ul>
    </div>
  );
}
