import { useChat } from "@kodama/chat";
import type { Group, User } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, Empty, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { isEmptyList, LoadMore, useAction, usePages } from "@kodama/ui/requests";
import { useCallback, useState } from "react";
import { UserListItem } from "../../users/UserListItem";
import { UserPicker } from "../../users/UserPicker";

/** The names of the protocols that manage groups, which are not translated. */
export const SOURCE_NAMES = { ldap: "LDAP", scim: "SCIM", openid: "OpenID Connect" } as const;

/** Lists a group's members. Only those of a local group can be changed. */
export function GroupMembersDialog({
  group: { groupId, handle, name, source },
  onCountChanged,
  onClose,
}: {
  readonly group: Group;
  readonly onCountChanged: (count: number) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const { groups } = chat.client.api.admin;
  /** The selection, while the user picker is open. */
  const [chosen, setChosen] = useState<readonly User[]>();
  const pages = usePages<string>(
    useCallback(
      async (cursor, signal) => {
        const { users, nextCursor } = await groups.members(groupId, { cursor }, { signal });
        chat.users.update(users);
        return { items: users.map(({ userId }) => userId), nextCursor };
      },
      [chat, groups, groupId],
    ),
  );
  const adding = useAction();
  const members = new Set(pages.items);

  /** The count cannot be derived here, because an added user may be on a page that is not loaded. */
  const refreshCount = async () => {
    const page = await groups.list({ query: handle, limit: 200 }).catch(() => undefined);
    const current = page?.groups.find((group) => group.groupId === groupId);
    if (current) {
      onCountChanged(current.membersCount);
    }
  };
  const add = async (users: readonly User[]) => {
    for (const { userId } of users) {
      await groups.addMember(groupId, userId);
      pages.change((ids) => [userId, ...ids]);
    }
    setChosen(undefined);
  };
  const remove = async (userId: string) => {
    await groups.removeMember(groupId, userId);
    pages.change((ids) => ids.filter((id) => id !== userId));
    await refreshCount();
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("groups.members", { name })}
      hint={source === "local" ? undefined : t("groups.managed", { source: SOURCE_NAMES[source] })}
    >
      <DialogBody isText={source !== "local"}>
        {chosen ? (
          <UserPicker includesSelf chosen={chosen} onChange={setChosen} excluded={members} />
        ) : (
          <>
            <ul>
              {[...members].map((userId) => (
                <UserListItem
                  key={userId}
                  userId={userId}
                  removeLabel={t("groups.members.remove")}
                  removeHint={t("groups.members.remove.hint")}
                  onRemove={source === "local" ? () => remove(userId) : undefined}
                />
              ))}
            </ul>
            {isEmptyList(pages) && <Empty title={t("groups.members.none")} />}
            <LoadMore pages={pages} />
          </>
        )}
        {adding.error !== null && <ErrorNotice>{adding.error}</ErrorNotice>}
      </DialogBody>
      {source === "local" && (
        <DialogActions>
          {chosen && <Button onClick={() => setChosen(undefined)}>{t("app.cancel")}</Button>}
          <Button
            kind="primary"
            busy={adding.busy}
            disabled={chosen?.length === 0}
            onClick={({ currentTarget }) => {
              currentTarget.closest<HTMLElement>("[role=dialog]")?.focus(); // The button is about to be disabled.
              if (chosen) {
                void adding.run(() => add(chosen).finally(refreshCount));
              } else {
                setChosen([]);
              }
            }}
          >
            {t(chosen ? "groups.members.submit" : "groups.members.add")}
          </Button>
        </DialogActions>
      )}
    </Dialog>
  );
}
