import { useEffect, useState } from "react";
import { useChat, useChatState } from "../chat/context";

const DURATION_MS = 5_000;

/** Shows a toast at the bottom of the page for a few seconds. It stays visible while hovered. */
export function Toasts() {
  const chat = useChat();
  const notice = useChatState((state) => state.toast);
  const [held, setHeld] = useState(false);
  useEffect(() => {
    if (notice === null || held) {
      return;
    }
    const timer = setTimeout(() => chat.store.setState({ toast: null }), DURATION_MS);
    return () => clearTimeout(timer);
  }, [chat, notice, held]);
  return (
    <div
      role="status"
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      className="fixed bottom-20 left-1/2 z-60 w-max max-w-[90vw] -translate-x-1/2"
    >
      {notice && (
        <p
          key={notice.key}
          className="rise rounded-xl bg-ink px-4 py-3 text-sm font-medium wrap-anywhere text-paper shadow-lift"
        >
          {notice.text}
        </p>
      )}
    </div>
  );
}
