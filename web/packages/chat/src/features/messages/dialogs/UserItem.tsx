import { Avatar } from "@kodama/ui";
import type { ReactNode } from "react";
import { ProfileButton } from "../../users/ProfileButton";
import { AccountBadge } from "../../users/UserBadges";

/** A list item that names a user and opens the user's profile. */
export function UserItem({
  user: { userId, displayName },
  children,
}: {
  readonly user: { readonly userId: string; readonly displayName: string };
  readonly children?: ReactNode;
}) {
  return (
    <li>
      <ProfileButton
        userId={userId}
        className="flex min-h-9 max-w-full items-center gap-2.5 rounded-lg hover:underline"
      >
        <Avatar id={userId} name={displayName} size="tiny" />
        <bdi translate="no" className="truncate">
          {displayName}
        </bdi>
        <AccountBadge userId={userId} />
        {children}
      </ProfileButton>
    </li>
  );
}
