import { BellOff } from "lucide-react";
import { useChatState } from "../chat/context";
import { usePausedUntil } from "../features/notifications/pause";
import { StatusBadge } from "../features/users/UserBadges";
import { useT } from "../i18n/i18n";
import { Avatar } from "../ui/Avatar";

/** The button that opens the user's status and notification pause. */
export function OwnAvatar({
  compact,
  onPress,
}: {
  readonly compact: boolean;
  readonly onPress: () => void;
}) {
  const t = useT();
  const self = useChatState((state) => state.self);
  const online = useChatState((state) => state.connection.status === "online");
  const isPaused = usePausedUntil() !== undefined;
  return (
    <button
      type="button"
      aria-haspopup="dialog"
      title={t("availability.title")}
      onClick={onPress}
      className="relative flex min-h-11 min-w-0 shrink-0 items-center gap-2.5 rounded-lg px-1.5 hover:bg-wash md:min-h-9"
    >
      <Avatar id={self.userId} name={self.displayName} size="small" online={online} />
      {!compact && (
        <>
          <bdi translate="no" className="truncate font-semibold">
            {self.displayName}
          </bdi>
          <StatusBadge userId={self.userId} />
        </>
      )}
      <span className="sr-only">{t("availability.title")}</span>
      {isPaused && (
        <BellOff
          size={16}
          role="img"
          aria-label={t("footer.paused")}
          className="absolute top-0 inset-s-6 rounded-full bg-(--around) p-0.5"
        />
      )}
    </button>
  );
}
