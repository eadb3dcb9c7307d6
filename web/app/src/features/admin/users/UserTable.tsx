import { useChat } from "@kodama/chat";
import type { UserAccount } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { type Pages, useLoad } from "@kodama/ui/requests";
import { ArrowDown, ArrowUp } from "lucide-react";
import { useLegalHolds } from "../../compliance/useLegalHolds";
import { useCanManage } from "./accounts";
import { UserCells } from "./UserCells";
import { UserMenu } from "./UserMenu";
import { type ChangeView, COLUMNS, type Column, sortingOf, type UserView } from "./userView";

interface SortProps {
  readonly view: UserView;
  readonly onChange: ChangeView;
}

/** The loaded users, with sortable columns, a checkbox and a menu for each. */
export function UserTable({
  pages,
  selected,
  onSelect,
  onRemoved,
  ...sorting
}: SortProps & {
  readonly pages: Pages<UserAccount>;
  readonly selected: readonly UserAccount[];
  readonly onRemoved: () => void;
  readonly onSelect: (users: readonly UserAccount[]) => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const compact = useWidth() !== "wide";
  const canManage = useCanManage();
  const { value: providers = [] } = useLoad((signal) => api.access.providers({ signal }), [api]);
  const holds = useLegalHolds();
  const selectedIds = new Set(selected.map((user) => user.userId));
  const selectable = pages.items.filter(canManage);
  const put = (updated: UserAccount) =>
    pages.change((items) => items.map((user) => (user.userId === updated.userId ? updated : user)));
  const remove = (user: UserAccount) => {
    pages.change((items) => without(items, user));
    onSelect(without(selected, user));
    onRemoved();
  };
  return (
    <table
      aria-label={t("section.users")}
      aria-busy={pages.loading}
      className="w-full text-sm whitespace-nowrap wide:[&_td+td]:px-2.5 wide:[&_th+td]:px-2.5"
    >
      <thead>
        <tr className="border-b border-line">
          <td>
            <Checkbox
              label={t("userTable.selectShown")}
              checked={
                selectable.length > 0 && selectable.every((user) => selectedIds.has(user.userId))
              }
              onChange={(checked) => onSelect(checked ? selectable : [])}
            />
          </td>
          {COLUMNS.slice(0, compact ? 1 : undefined).map((column) => (
            <SortHeader key={column} column={column} {...sorting} />
          ))}
          <td />
        </tr>
      </thead>
      <tbody className="divide-y divide-line">
        {pages.items.map((user) => (
          <tr key={user.userId}>
            <td>
              {canManage(user) && (
                <Checkbox
                  label={t("userTable.select", { name: user.displayName })}
                  checked={selectedIds.has(user.userId)}
                  onChange={(checked) =>
                    onSelect(checked ? [...selected, user] : without(selected, user))
                  }
                />
              )}
            </td>
            <UserCells user={user} compact={compact} isHeld={holds.heldIds.has(user.userId)} />
            <td>
              {canManage(user) && (
                <UserMenu
                  user={user}
                  providers={providers}
                  onChanged={put}
                  onHeld={holds.reload}
                  onRemoved={() => remove(user)}
                />
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function without(users: readonly UserAccount[], { userId }: UserAccount) {
  return users.filter((user) => user.userId !== userId);
}

function SortHeader({ column, view, onChange }: SortProps & { readonly column: Column }) {
  const t = useT();
  const { sort, order } = sortingOf(view);
  const isSorted = sort === column;
  const reversed = order === "asc" ? "desc" : "asc";
  const Arrow = order === "asc" ? ArrowUp : ArrowDown;
  return (
    <th scope="col" aria-sort={isSorted ? `${order}ending` : undefined} className="text-start">
      <Button
        kind="quiet"
        size="small"
        onClick={() => onChange({ sort: column, order: isSorted ? reversed : "" })}
      >
        <span>{t(`userColumn.${column}`)}</span>
        {isSorted && <Arrow size={14} aria-hidden="true" />}
      </Button>
    </th>
  );
}

function Checkbox({
  label,
  checked,
  onChange,
}: {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  return (
    <label className="flex h-11 w-9 items-center ps-1">
      <input
        type="checkbox"
        aria-label={label}
        checked={checked}
        onChange={(event) => onChange(event.target.checked)}
        className="size-4.5 accent-ink"
      />
    </label>
  );
}
