import { useEffect, useState } from "react";
import { useChat, useChatState } from "../chat/context";

const DURATION_MS = 5_000;
const ACTION_DURATION_MS = 15_000;

/** Shows a toast at the bottom of the page for a few seconds. It stays visible while hovered or focused. */
export function Toasts() {
  const chat = useChat();
  const notice = useChatState((state) => state.toast);
  const [held, setHeld] = useState(false);
  useEffect(() => {
    if (notice === null || held) {
      return;
    }
    const timer = setTimeout(
      () => chat.store.setState({ toast: null }),
      notice.action ? ACTION_DURATION_MS : DURATION_MS,
    );
    return () => clearTimeout(timer);
  }, [chat, notice, held]);
  return (
    <div
      role="status"
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={() => setHeld(true)}
      onBlur={() => setHeld(false)}
      className="fixed inset-x-0 bottom-20 z-60 mx-auto w-max max-w-[90vw]"
    >
      {notice && (
        <p
          key={notice.key}
          className="rise flex items-center gap-3 rounded-xl bg-ink px-4 py-3 text-sm font-medium wrap-anywhere text-paper shadow-lift"
        >
          <span>{notice.text}</span>
          {notice.action && (
            <button
              type="button"
              onClick={() => {
                setHeld(false);
                chat.store.setState({ toast: null });
                notice.action?.run();
              }}
              className="-my-3 -me-2 min-h-11 shrink-0 rounded-lg px-2 font-bold underline -outline-offset-4 outline-paper"
            >
              {notice.action.label}
            </button>
          )}
        </p>
      )}
    </div>
  );
}
