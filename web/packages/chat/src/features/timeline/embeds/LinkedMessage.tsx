import type { MessageRef } from "@kodama/client";
import { cx, Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { useCachedMessage } from "../../../chat/store/useCachedMessage";
import { usePreview } from "../../../content/useSummary";
import { routeOf } from "../../messages/navigation";
import { Attribution } from "./Attribution";

/** The height is the same in every state, so that the response does not move the list. */
const CARD =
  "flex h-19 flex-col justify-center overflow-hidden rounded-lg border border-line bg-raise px-3 text-sm";

/** Shows the current state of a linked message. It is fetched with the reader's own rights. */
export function LinkedMessage({ roomId, seq }: MessageRef) {
  const t = useT();
  const message = useCachedMessage(roomId, seq);
  const text = usePreview(message);
  if (!message || message.messageType === "deleted") {
    return (
      <p className={cx(CARD, "text-ink-faint")}>
        {t(message ? "message.deleted" : message === null ? "links.unavailable" : "app.loading")}
      </p>
    );
  }
  return (
    <Link to={routeOf(message)} className={cx(CARD, "hover:border-line-strong")}>
      <Attribution userId={message.userId} roomId={roomId} timestamp={message.timestamp} />
      <span
        dir={textDirection(message.content, text)}
        className="line-clamp-2 leading-5 wrap-anywhere"
      >
        {text}
      </span>
    </Link>
  );
}
