import { useChatState, useName } from "@kodama/chat";
import { AccountBadge } from "@kodama/chat/users";
import { Avatar, Button, ErrorNotice } from "@kodama/ui";
import { useAction } from "@kodama/ui/requests";
import { useId } from "react";

/** A user in a dialog's list, with an optional button that removes them from that list. */
export function UserListItem({
  userId,
  note,
  removeLabel,
  onRemove,
}: {
  readonly userId: string;
  /** Replaces the username in the second line. */
  readonly note?: string;
  readonly removeLabel: string;
  readonly onRemove: (() => Promise<unknown>) | undefined;
}) {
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
        {onRemove && (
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
