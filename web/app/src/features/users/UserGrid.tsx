import { useChatState, useOnline } from "@kodama/chat";
import { ProfileButton, StatusBadge } from "@kodama/chat/users";
import type { User } from "@kodama/client";
import { Avatar, LIST_ITEM } from "@kodama/ui";
import { useWidth } from "@kodama/ui/browser";
import { isolateName, Sentence, useT } from "@kodama/ui/i18n";
import { useVirtualizer } from "@tanstack/react-virtual";
import { memo, useEffect, useState } from "react";
import { UserCaption } from "./UserCaption";

const COLUMNS = { narrow: 1, middle: 2, wide: 3 } as const;
const ROW_HEIGHT_REM = 4;
const OVERSCAN_ROWS = 8;

/** Users in a grid that scrolls with its page. Only the rows near the viewport are rendered. */
export function UserGrid({
  users,
  onNearEnd,
}: {
  readonly users: readonly User[];
  /** Called when the last row is rendered. */
  readonly onNearEnd: (() => void) | undefined;
}) {
  const columns = COLUMNS[useWidth()];
  const [list, setList] = useState<HTMLElement | null>(null);
  const count = Math.ceil(users.length / columns);
  const [rowHeight] = useState(
    () => ROW_HEIGHT_REM * Number.parseFloat(getComputedStyle(document.documentElement).fontSize),
  );
  const rows = useVirtualizer({
    count,
    getScrollElement: () => list?.closest("[data-scroller]") ?? null,
    estimateSize: () => rowHeight,
    overscan: OVERSCAN_ROWS,
  }).getVirtualItems();
  const first = rows[0]?.index ?? 0;
  const end = first + rows.length;
  useEffect(() => {
    if (end === count) {
      onNearEnd?.();
    }
  }, [end, count, onNearEnd]);
  return (
    <ul
      ref={setList}
      className="grid content-start gap-x-1 [overflow-anchor:none]"
      style={{
        height: count * rowHeight,
        paddingTop: first * rowHeight,
        gridAutoRows: rowHeight,
        gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))`,
      }}
    >
      {users.slice(first * columns, end * columns).map((user, i) => (
        <li
          key={user.userId}
          aria-posinset={first * columns + i + 1}
          aria-setsize={onNearEnd ? -1 : users.length}
        >
          <UserItem listed={user} />
        </li>
      ))}
    </ul>
  );
}

const UserItem = memo(function UserItem({ listed }: { readonly listed: User }) {
  const t = useT();
  const { userId } = listed;
  const user = useChatState((state) => state.users.get(userId)) ?? listed;
  const isSelf = useChatState((state) => state.self.userId === userId);
  const name = isolateName(user.displayName);
  return (
    <ProfileButton
      {...LIST_ITEM}
      userId={userId}
      className="flex h-15 w-full scroll-mt-16 items-center gap-3 rounded-lg px-2.5 hover:bg-wash"
    >
      <Avatar id={userId} name={user.displayName} online={useOnline(userId)} />
      <span className="min-w-0 flex-1">
        <span className="flex items-baseline gap-1.5 font-semibold">
          <span className="truncate">
            <Sentence text={isSelf ? t("members.you", { name }) : name} />
          </span>
          <StatusBadge userId={userId} />
        </span>
        <UserCaption user={user} className="text-fine" />
      </span>
    </ProfileButton>
  );
});
