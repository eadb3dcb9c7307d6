import { useChat } from "@kodama/chat";
import type { UserAccount } from "@kodama/client";
import { Button, Empty, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { isEmptyList, LoadMore, useAction, usePages } from "@kodama/ui/requests";
import { useCallback, useMemo, useState } from "react";
import { useDebounced } from "../../../requests/useDebounced";
import { BulkInviteButton } from "../../invitations/BulkInviteButton";
import { InviteButton } from "../../invitations/InviteButton";
import { useCanManage } from "./accounts";
import { BulkActions } from "./BulkActions";
import { ExportUsersButton } from "./ExportUsersButton";
import { UserFilters } from "./UserFilters";
import { UserTable } from "./UserTable";
import { loadAllUsers, parseView, sortingOf, toFilters, useViewInUrl } from "./userView";

/** The user table with its search, filters and bulk actions. The server filters and sorts. */
export default function UsersPage() {
  const t = useT();
  const { api } = useChat().client;
  const canManage = useCanManage();
  const [search, changeView] = useViewInUrl();
  const view = parseView(search);
  const settled = useDebounced(search);
  const filters = useMemo(() => toFilters(parseView(settled)), [settled]);
  const [shown, setShown] = useState<{ readonly search: string; readonly total: number }>();
  const load = useCallback(
    async (cursor: string | undefined, signal: AbortSignal) => {
      const {
        users,
        nextCursor,
        total = users.length,
      } = await api.admin.people(
        { ...filters, ...sortingOf(parseView(settled)), cursor },
        { signal },
      );
      if (cursor === undefined && !signal.aborted) {
        setShown({ search: settled, total });
      }
      return { items: users, nextCursor };
    },
    [api, filters, settled],
  );
  const pages = usePages<UserAccount>(load);
  // A selection belongs to the results in which it was made, so no action affects a hidden user.
  const [selection, setSelection] = useState({ search: shown?.search, users: pages.items });
  if (selection.search !== shown?.search) {
    setSelection({ search: shown?.search, users: [] });
  }
  const selected = selection.users;
  const select = (users: readonly UserAccount[]) => setSelection({ search: shown?.search, users });
  const selecting = useAction();
  const selectAll = async () => select((await loadAllUsers(api, filters)).filter(canManage));
  const hasSelection = selected.length > 0;
  return (
    <>
      <div className="flex flex-wrap items-center justify-end gap-2 pt-1">
        <input
          type="search"
          value={view.query ?? ""}
          maxLength={256}
          autoComplete="off"
          aria-label={t("people.search")}
          placeholder={t("people.search")}
          onChange={(event) => changeView({ query: event.target.value })}
          className="h-11 min-w-0 flex-1 basis-72 rounded-xl border border-edge bg-raise px-3.5 text-base placeholder:text-ink-faint"
        />
        <ExportUsersButton filters={filters} />
        <BulkInviteButton />
        <InviteButton />
      </div>
      <UserFilters view={view} onChange={changeView} />
      <div className="sticky top-0 z-10 mt-2 flex flex-wrap items-center gap-2 bg-paper py-2">
        <p role="status" className="text-sm text-ink-soft">
          {hasSelection
            ? t("userTable.selected", { count: selected.length })
            : shown && t("userTable.count", { count: shown.total })}
        </p>
        {hasSelection && pages.loadMore && selected.length <= pages.items.length && (
          <Button
            kind="quiet"
            size="small"
            busy={selecting.busy}
            onClick={() => void selecting.run(selectAll)}
          >
            {t("userTable.selectAll", { count: shown?.total ?? 0 })}
          </Button>
        )}
        <BulkActions
          users={selected}
          onApplied={() => {
            select([]);
            void pages.reload();
          }}
        />
      </div>
      {selecting.error !== null && <ErrorNotice>{selecting.error}</ErrorNotice>}
      {pages.items.length > 0 && (
        <UserTable
          pages={pages}
          view={view}
          selected={selected}
          onChange={changeView}
          onSelect={select}
          onRemoved={() => setShown((old) => old && { ...old, total: old.total - 1 })}
        />
      )}
      {isEmptyList(pages) && <Empty title={t("userTable.none")} />}
      <LoadMore pages={pages} />
    </>
  );
}
