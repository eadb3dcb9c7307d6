import { useChat } from "@kodama/chat";
import { UserBadge } from "@kodama/chat/users";
import type { User } from "@kodama/client";
import { Avatar, Dialog, DialogBody, Spinner } from "@kodama/ui";
import { isolateName, useT } from "@kodama/ui/i18n";
import { ConfirmDialog, LoadStatus, useSearch } from "@kodama/ui/requests";
import { useCallback, useState } from "react";

/** Searches the eligible owners of a room by name, and transfers ownership after a confirmation. */
export function ChangeOwnerDialog({
  roomId,
  name,
  onClose,
  onChoose,
}: {
  readonly roomId: string;
  readonly name: string;
  readonly onClose: () => void;
  readonly onChoose: (userId: string) => Promise<unknown>;
}) {
  const t = useT();
  const { rooms } = useChat().client.api.admin;
  const [typed, setTyped] = useState("");
  const [chosen, setChosen] = useState<User>();
  const find = useCallback(
    (text: string, signal: AbortSignal) => rooms.successors(roomId, text, { signal }),
    [rooms, roomId],
  );
  const found = useSearch<User>(typed.trim(), find);

  return (
    <Dialog
      open
      onClose={onClose}
      title={t("adminRooms.owner.title", { name })}
      hint={t("adminRooms.owner.hint")}
    >
      <DialogBody>
        <input
          data-autofocus
          type="search"
          value={typed}
          autoComplete="off"
          aria-label={t("members.filter")}
          placeholder={t("members.filter")}
          onChange={(event) => setTyped(event.target.value)}
          className="h-11 w-full rounded-lg border border-line-strong bg-surface px-3 text-base placeholder:text-ink-faint"
        />
        <LoadStatus of={found} quiet />
        <ul aria-busy={found.searching} className="mt-2 min-h-56 pb-3">
          {found.items.map((user) => (
            <li key={user.userId}>
              <button
                type="button"
                onClick={() => setChosen(user)}
                className="flex min-h-12 w-full items-center gap-3 rounded-lg px-2 text-start hover:bg-hover"
              >
                <Avatar id={user.userId} name={user.displayName} />
                <span translate="no" className="min-w-0 flex-1">
                  <span className="block truncate text-sm font-medium">{user.displayName}</span>
                  <span
                    translate="no"
                    className="block truncate text-xs text-ink-faint"
                  >{`@${user.username}`}</span>
                </span>
                <UserBadge user={user} />
              </button>
            </li>
          ))}
          {found.items.length === 0 && found.failure == null && (
            <li className="flex h-56 items-center justify-center text-sm text-ink-faint">
              {found.searching ? (
                <Spinner label={t("search.searching")} />
              ) : (
                <span>{t("create.people.none")}</span>
              )}
            </li>
          )}
        </ul>
      </DialogBody>
      {chosen && (
        <ConfirmDialog
          title={t("members.handOver.confirm", { name: isolateName(chosen.displayName) })}
          hint={t("adminRooms.owner.confirm.hint", { name })}
          action={t("adminRooms.owner")}
          onConfirm={() => onChoose(chosen.userId).then(onClose)}
          onClose={() => setChosen(undefined)}
        />
      )}
    </Dialog>
  );
}
