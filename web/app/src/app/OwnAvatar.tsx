import { useChatState } from "@kodama/chat";
import { StatusBadge } from "@kodama/chat/users";
import { Avatar, cx } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { BellOff } from "lucide-react";
import { usePausedUntil } from "../features/notifications/pause";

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
      className={cx(
        "relative flex min-h-11 min-w-0 items-center gap-2 rounded-lg px-1.5 hover:bg-wash md:min-h-9",
        compact ? "shrink-0" : "flex-1",
      )}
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
