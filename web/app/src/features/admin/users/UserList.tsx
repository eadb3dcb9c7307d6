import type { UserAccount } from "@kodama/client";
import { useCallback, useState } from "react";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { LoadMore } from "../../../requests/LoadMore";
import { useDebounced } from "../../../requests/useDebounced";
import { useLoad } from "../../../requests/useLoad";
import { isEmptyList, usePages } from "../../../requests/usePages";
import { Empty } from "../../../ui/Notice";
import { BulkInviteButton } from "../../invitations/BulkInviteButton";
import { InviteButton } from "../../invitations/InviteButton";
import { ExportUsersButton } from "./ExportUsersButton";
import { UserRow } from "./UserRow";

/** Lists all users, searchable by any part of a name or email address. */
export default function UserList() {
  const t = useT();
  const { api } = useChat().client;
  const [typed, setTyped] = useState("");
  const query = useDebounced(typed.trim());
  const load = useCallback(
    async (cursor: string | undefined, signal: AbortSignal) => {
      const { users, nextCursor } = await api.admin.people({ query, cursor }, { signal });
      return { items: users, nextCursor };
    },
    [api, query],
  );
  const pages = usePages<UserAccount>(load);
  const { value: providers = [] } = useLoad((signal) => api.access.providers({ signal }), [api]);
  const put = (updated: UserAccount) =>
    pages.change((items) => items.map((user) => (user.userId === updated.userId ? updated : user)));
  const remove = (userId: string) =>
    pages.change((items) => items.filter((user) => user.userId !== userId));
  return (
    <>
      <input
        type="search"
        value={typed}
        autoComplete="off"
        aria-label={t("people.search")}
        placeholder={t("people.search")}
        onChange={(event) => setTyped(event.target.value)}
        className="h-11 w-full rounded-xl border border-edge bg-raise px-3.5 text-base placeholder:text-ink-faint"
      />
      <ExportUsersButton query={query} />
      <BulkInviteButton />
      <InviteButton />
      <ul aria-busy={pages.loading} className="mt-2 divide-y divide-line">
        {pages.items.map((user) => (
          <li key={user.userId}>
            <UserRow
              user={user}
              providers={providers}
              onChanged={put}
              onRemoved={() => remove(user.userId)}
            />
          </li>
        ))}
      </ul>
      {isEmptyList(pages) && <Empty title={t("search.none", { query })} />}
      <LoadMore pages={pages} />
    </>
  );
}
