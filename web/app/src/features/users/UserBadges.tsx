import { useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";

/**
 * Shows a user's status emoji, with the status text as tooltip and accessible label, or else the
 * bot or deactivated badge.
 */
export function StatusBadge({ userId }: { readonly userId: string }) {
  const { status, deactivated } = useChatState((state) => state.users.get(userId)) ?? {};
  if (deactivated || status?.emoji === undefined) {
    return <AccountBadge userId={userId} />;
  }
  const label = status.text ?? status.emoji;
  return (
    <span role="img" aria-label={label} title={label} translate="no" className="shrink-0">
      {status.emoji}
    </span>
  );
}

/** Marks a bot or a deactivated user beside the name. */
export function AccountBadge({ userId }: { readonly userId: string }) {
  const { bot, deactivated } = useChatState((state) => state.users.get(userId)) ?? {};
  return (bot || deactivated) && <BotBadge deactivated={deactivated} />;
}

export function BotBadge({ deactivated }: { readonly deactivated?: boolean | undefined }) {
  const t = useT();
  return (
    <span className="shrink-0 rounded-md bg-press px-1.5 text-xs leading-4.5 font-normal text-ink-soft">
      {t(deactivated ? "presence.deactivated" : "bot")}
    </span>
  );
}
