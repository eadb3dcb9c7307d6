import { useChat } from "@kodama/chat";
import type { Group } from "@kodama/client";
import { Button, Empty, IconButton, Menu, MenuItem, MenuSeparator } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog, isEmptyList, LoadMore, usePages } from "@kodama/ui/requests";
import { Ellipsis, Pencil, Trash2, UsersRound } from "lucide-react";
import { useCallback, useState } from "react";
import { useDebounced } from "../../../requests/useDebounced";
import { GroupDialog } from "./GroupDialog";
import { GroupMembersDialog, SOURCE_NAMES } from "./GroupMembersDialog";

type OpenDialog =
  | { readonly kind: "create" }
  | { readonly kind: "edit" | "members" | "delete"; readonly group: Group };

/** Lists the user groups, searchable by name or handle. */
export default function GroupList() {
  const t = useT();
  const { groups } = useChat().client.api.admin;
  const [typed, setTyped] = useState("");
  const [dialog, setDialog] = useState<OpenDialog>();
  const query = useDebounced(typed.trim().replace(/^@/, ""));
  const pages = usePages<Group>(
    useCallback(
      async (cursor, signal) => {
        const page = await groups.list({ query, cursor }, { signal });
        return { items: page.groups, nextCursor: page.nextCursor };
      },
      [groups, query],
    ),
  );
  // A group that was created here appears again in its own page.
  const shown = [...new Map(pages.items.map((group) => [group.groupId, group])).values()];
  const update = ({ groupId }: Group, next: (group: Group) => Group) =>
    pages.change((items) => items.map((item) => (item.groupId === groupId ? next(item) : item)));
  const remove = async ({ groupId }: Group) => {
    await groups.delete(groupId);
    pages.change((items) => items.filter((item) => item.groupId !== groupId));
  };
  const close = () => setDialog(undefined);
  return (
    <>
      <div className="flex gap-2">
        <input
          type="search"
          value={typed}
          autoComplete="off"
          aria-label={t("groups.search")}
          placeholder={t("groups.search")}
          onChange={(event) => setTyped(event.target.value)}
          className="h-11 min-w-0 flex-1 rounded-xl border border-edge bg-raise px-3.5 text-base placeholder:text-ink-faint"
        />
        <Button onClick={() => setDialog({ kind: "create" })}>{t("groups.create")}</Button>
      </div>
      <ul aria-busy={pages.loading} className="mt-2 divide-y divide-line">
        {shown.map((group) => (
          <GroupRow key={group.groupId} group={group} onOpen={setDialog} />
        ))}
      </ul>
      {isEmptyList(pages) && (
        <Empty
          title={query === "" ? t("groups.none") : t("search.none", { query })}
          hint={t("groups.hint")}
        />
      )}
      <LoadMore pages={pages} />
      {dialog?.kind === "create" && (
        <GroupDialog
          onSaved={(group) => pages.change((items) => [group, ...items])}
          onClose={close}
        />
      )}
      {dialog?.kind === "edit" && (
        <GroupDialog
          group={dialog.group}
          onSaved={(group) => update(group, () => group)}
          onClose={close}
        />
      )}
      {dialog?.kind === "members" && (
        <GroupMembersDialog
          group={dialog.group}
          onCountChanged={(membersCount) =>
            update(dialog.group, (group) => ({ ...group, membersCount }))
          }
          onClose={close}
        />
      )}
      {dialog?.kind === "delete" && (
        <ConfirmDialog
          title={t("groups.delete.title", { name: dialog.group.name })}
          hint={t(dialog.group.source === "local" ? "groups.delete.hint" : "groups.delete.managed")}
          action={t("message.delete")}
          onConfirm={() => remove(dialog.group)}
          onClose={close}
        />
      )}
    </>
  );
}

function GroupRow({
  group,
  onOpen,
}: {
  readonly group: Group;
  readonly onOpen: (dialog: OpenDialog) => void;
}) {
  const t = useT();
  return (
    <li className="flex min-h-15 items-center gap-3 py-2">
      <div className="min-w-0 flex-1">
        <p className="flex items-center gap-2 font-semibold">
          <bdi translate="no" className="truncate">
            {group.name}
          </bdi>
          {group.source !== "local" && (
            <span
              translate="no"
              className="shrink-0 rounded-md bg-wash px-1.5 text-xs leading-5 text-ink-soft"
            >
              {SOURCE_NAMES[group.source]}
            </span>
          )}
        </p>
        <p className="flex flex-wrap gap-x-3 text-fine text-ink-faint">
          <span translate="no" className="min-w-0 truncate">{`@${group.handle}`}</span>
          <span>{t("room.members", { count: group.membersCount })}</span>
          <span>{t("groups.rooms.count", { count: group.roomIds?.length ?? 0 })}</span>
        </p>
      </div>
      <Menu
        trigger={
          <IconButton label={t("groups.actions", { name: group.name })}>
            <Ellipsis size={18} aria-hidden="true" />
          </IconButton>
        }
      >
        <MenuItem
          icon={<UsersRound size={16} />}
          onSelect={() => onOpen({ kind: "members", group })}
        >
          {t("members.title")}
        </MenuItem>
        <MenuItem icon={<Pencil size={16} />} onSelect={() => onOpen({ kind: "edit", group })}>
          {t("groups.edit")}
        </MenuItem>
        <MenuSeparator />
        <MenuItem
          danger
          icon={<Trash2 size={16} />}
          onSelect={() => onOpen({ kind: "delete", group })}
        >
          {t("message.delete")}
        </MenuItem>
      </Menu>
    </li>
  );
}
