import type { Message } from "@kodama/client";
import { userColor } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { useName } from "../../chat/store/names";
import { usePreview } from "../../content/useSummary";
import { AccountBadge } from "../users/UserBadges";

/** A one-line summary of a message, with its author's name in the author's colour. */
export function Excerpt({ message }: { readonly message: Message | null }) {
  const t = useT();
  const text = usePreview(message);
  if (message === null) {
    return <span className="truncate text-ink-faint">{t("message.gone")}</span>;
  }
  const isDeleted = message.messageType === "deleted";
  return (
    <span {...userColor(message.userId)} className="flex min-w-0 items-baseline gap-2">
      <Name userId={message.userId} />
      <AccountBadge userId={message.userId} />
      <span
        dir={textDirection(message.content, text)}
        className={isDeleted ? "truncate text-ink-faint" : "truncate text-ink-soft"}
      >
        {text}
      </span>
    </span>
  );
}

function Name({ userId }: { readonly userId: string }) {
  return (
    <bdi translate="no" className="max-w-1/2 shrink-0 truncate font-semibold text-name">
      {useName(userId)}
    </bdi>
  );
}
