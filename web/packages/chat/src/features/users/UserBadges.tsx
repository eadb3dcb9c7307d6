import type { User } from "@kodama/client";
import { host } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { hasUsername } from "@kodama/ui/text";
import { useChatState, useIsManaged } from "../../chat/context";
import { usePlainText } from "../../content/useSummary";

/** Shows a user's account badge, and the status emoji with its text as tooltip and accessible label. */
export function StatusBadge({ userId }: { readonly userId: string }) {
  const { status, deactivated } = useChatState((state) => state.users.get(userId)) ?? {};
  const label = usePlainText(status?.text ?? status?.emoji);
  return (
    <>
      <AccountBadge userId={userId} />
      {!deactivated && status?.emoji !== undefined && (
        <span role="img" aria-label={label} title={label} translate="no" className="shrink-0">
          {status.emoji}
        </span>
      )}
    </>
  );
}

/** The badge of a cached user. */
export function AccountBadge({ userId }: { readonly userId: string }) {
  const user = useChatState((state) => state.users.get(userId));
  return user && <UserBadge user={user} />;
}

/**
 * Whether to label a user as a guest. Managed users are guests too, but to each other and inside
 * their own application they are ordinary users.
 */
export function useIsMarkedGuest(user: User): boolean {
  return !useIsManaged() && !!user.guest && (!host.isEmbedded || hasUsername(user));
}

/** Marks a bot, a deactivated user or a guest beside the name. */
export function UserBadge({ user }: { readonly user: User }) {
  const t = useT();
  const isGuest = useIsMarkedGuest(user);
  const label = user.bot ? "bot" : user.deactivated ? "presence.deactivated" : isGuest && "guest";
  return (
    label && (
      <span className="shrink-0 self-center rounded-md bg-press px-1.5 text-xs leading-4.5 font-normal text-ink-soft">
        {t(label)}
      </span>
    )
  );
}
