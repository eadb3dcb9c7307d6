import { useChatState, useName } from "@kodama/chat";
import { AccountBadge } from "@kodama/chat/users";
import { Avatar, Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmButton, useAction } from "@kodama/ui/requests";
import { useId } from "react";

/** A user in a dialog's list, with an optional button that removes them from that list. */
export function UserListItem({
  userId,
  note,
  removeLabel,
  removeHint,
  onRemove,
}: {
  readonly userId: string;
  /** Replaces the username in the second line. */
  readonly note?: string;
  readonly removeLabel: string;
  /** The consequence of the removal, if it needs a confirmation. */
  readonly removeHint?: string;
  readonly onRemove: (() => Promise<unknown>) | undefined;
}) {
  const t = useT();
  const id = useId();
  const name = useName(userId);
  const username = useChatState((state) => state.users.get(userId)?.username);
  const removing = useAction();
  return (
    <li>
      <div className="flex min-h-13 items-center gap-3">
        <Avatar id={userId} name={name} />
        <div id={id} className="min-w-0 flex-1">
          <p className="flex gap-1.5 text-sm font-medium">
            <bdi translate="no" className="truncate">
              {name}
            </bdi>
            <AccountBadge userId={userId} />
          </p>
          <p translate={note ? undefined : "no"} className="text-xs wrap-anywhere text-ink-faint">
            {note ?? (username && `@${username}`)}
          </p>
        </div>
        {onRemove && removeHint !== undefined && (
          <ConfirmButton
            kind="plain"
            size="small"
            aria-describedby={id}
            title={t("confirm.remove", { name })}
            hint={removeHint}
            onConfirm={onRemove}
          >
            {removeLabel}
          </ConfirmButton>
        )}
        {onRemove && removeHint === undefined && (
          <Button
            size="small"
            aria-describedby={id}
            busy={removing.busy}
            onClick={({ currentTarget }) => {
              currentTarget.closest<HTMLElement>("[role=dialog]")?.focus(); // The button is about to be removed.
              void removing.run(onRemove);
            }}
          >
            {removeLabel}
          </Button>
        )}
      </div>
      {removing.error !== null && <ErrorNotice>{removing.error}</ErrorNotice>}
    </li>
  );
}
