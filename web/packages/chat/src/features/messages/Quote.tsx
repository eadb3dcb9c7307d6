import { isInRoom } from "@kodama/client";
import { userColor } from "@kodama/ui";
import { useNavigation } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useCachedMessage } from "../../chat/store/useCachedMessage";
import { Excerpt } from "./Excerpt";
import { routeOf, useGoToMessage } from "./navigation";

/**
 * Shows the current state of the quoted message above a reply. Clicking it jumps to that message.
 */
export default function Quote({ roomId, seq }: { readonly roomId: string; readonly seq: number }) {
  const t = useT();
  const { navigate } = useNavigation();
  const go = useGoToMessage();
  const message = useCachedMessage(roomId, seq);
  return (
    <button
      type="button"
      disabled={message === null}
      onClick={() => (message && !isInRoom(message) ? navigate(routeOf(message)) : go(roomId, seq))}
      {...userColor(message?.userId ?? "")}
      className="mb-0.5 flex h-6 max-w-full items-center border-s-3 border-name/60 pe-1 ps-2.5 text-start text-fine enabled:hover:bg-wash max-md:min-h-8"
    >
      <span className="sr-only">{t("message.quoted")}</span>
      {message !== undefined && <Excerpt message={message} />}
    </button>
  );
}
