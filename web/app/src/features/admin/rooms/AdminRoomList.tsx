import { useChat } from "@kodama/chat";
import type { AdminRoom } from "@kodama/client";
import { Empty, SegmentedControl } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadMore, usePages } from "@kodama/ui/requests";
import { useCallback, useState } from "react";
import { useDebounced } from "../../../requests/useDebounced";
import { useLegalHolds } from "../../compliance/useLegalHolds";
import { AdminRoomRow } from "./AdminRoomRow";

const STATES = ["any", "live", "archived", "ownerless"] as const;
type State = (typeof STATES)[number];
type Sort = "newest" | "largest";

/** Lists all channels and groups, searchable by name. It does not expose their messages. */
export default function AdminRoomList() {
  const t = useT();
  const { api } = useChat().client;
  const [typed, setTyped] = useState("");
  const [state, setState] = useState<State>("any");
  const [sort, setSort] = useState<Sort>("newest");
  const query = useDebounced(typed.trim());
  const load = useCallback(
    async (cursor: string | undefined, signal: AbortSignal) => {
      const range = { query, cursor, sort, state: state === "any" ? undefined : state };
      const { rooms, nextCursor } = await api.admin.rooms.list(range, { signal });
      return { items: rooms, nextCursor };
    },
    [api, query, state, sort],
  );
  const pages = usePages<AdminRoom>(load);
  const holds = useLegalHolds();
  const put = (room: AdminRoom) =>
    pages.change((items) => items.map((item) => (item.roomId === room.roomId ? room : item)));
  const remove = (roomId: string) =>
    pages.change((items) => items.filter((room) => room.roomId !== roomId));
  return (
    <>
      <input
        type="search"
        value={typed}
        autoComplete="off"
        aria-label={t("adminRooms.search")}
        placeholder={t("adminRooms.search")}
        onChange={(event) => setTyped(event.target.value)}
        className="mb-3 h-11 w-full rounded-xl border border-edge bg-raise px-3.5 text-base placeholder:text-ink-faint"
      />
      <div className="flex flex-wrap gap-2">
        <SegmentedControl<State>
          compact
          label={t("adminRooms.state")}
          value={state}
          options={STATES.map((value) => ({ value, label: t(`adminRooms.state.${value}`) }))}
          onChange={setState}
        />
        <SegmentedControl<Sort>
          compact
          label={t("adminRooms.sort")}
          value={sort}
          options={[
            { value: "newest", label: t("adminRooms.sort.newest") },
            { value: "largest", label: t("adminRooms.sort.largest") },
          ]}
          onChange={setSort}
        />
      </div>
      <ul aria-busy={pages.loading} className="mt-2 divide-y divide-line">
        {pages.items.map((room) => (
          <li key={room.roomId}>
            <AdminRoomRow
              room={room}
              isHeld={holds.heldIds.has(room.roomId)}
              onHeld={holds.reload}
              onChanged={put}
              onDeleted={() => remove(room.roomId)}
            />
          </li>
        ))}
      </ul>
      {pages.items.length === 0 && !pages.loading && pages.failure == null && (
        <Empty title={query === "" ? t("adminRooms.none") : t("search.none", { query })} />
      )}
      <LoadMore pages={pages} />
    </>
  );
}
