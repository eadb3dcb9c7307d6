import { Button, Spinner } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useEffect, useRef } from "react";
import { useChat, useChatState } from "../../../chat/context";

/** Loads the next page of rooms when the end of the list nears the viewport. */
export default function MoreRooms() {
  const t = useT();
  const chat = useChat();
  const cursor = useChatState((state) => state.roomsCursor);
  const loading = useAction();
  const { run } = loading;
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = end.current;
    if (element === null || cursor === undefined || typeof IntersectionObserver === "undefined") {
      return;
    }
    const observer = new IntersectionObserver(
      (entries) => {
        if (entries.some((entry) => entry.isIntersecting)) {
          void run(() => chat.rooms.loadMore(), cursor);
        }
      },
      { rootMargin: "200px" },
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, [chat, cursor, run]);
  if (cursor === undefined) {
    return null;
  }
  return (
    <div ref={end} className="flex justify-center p-3">
      {loading.error === null ? (
        <Spinner label={t("app.loading")} />
      ) : (
        <Button kind="quiet" onClick={() => void run(() => chat.rooms.loadMore(), cursor)}>
          {t("app.more")}
        </Button>
      )}
    </div>
  );
}
