import { useChat, useChatState } from "@kodama/chat";
import { isAttending } from "@kodama/ui/browser";
import { useEffect } from "react";
import { setTitleCount } from "../../browser/title";
import { useInboxCount } from "./useInboxCount";

const MAX_TIMER_MS = 2 ** 31;

/**
 * Signals new messages while the page is open: with a sound if the user is not viewing the room, in
 * the tab title, and on the app badge.
 */
export function useUnreadAlerts(openRoomId: string | undefined): void {
  const chat = useChat();
  useEffect(
    () =>
      chat.client.on("message", (message) => {
        if (message.roomId !== openRoomId || !isAttending()) {
          import("./messageSound").then(
            ({ playMessageSound }) => playMessageSound(message, chat.store),
            () => undefined, // The title and the sidebar still show the message.
          );
        }
      }),
    [chat, openRoomId],
  );

  const unread = useInboxCount();
  useMuteExpiry();
  useEffect(() => {
    setTitleCount(unread);
    // Only an installed app has a badge.
    void navigator.setAppBadge?.(unread).catch(() => undefined);
    return () => {
      setTitleCount(0);
      void navigator.clearAppBadge?.().catch(() => undefined);
    };
  }, [unread]);
}

/** Reloads the rooms when a timed mute ends, which the server does not announce. */
function useMuteExpiry(): void {
  const { rooms } = useChat();
  const endsAt = useChatState((state) =>
    Math.min(
      ...[...state.rooms.values()]
        .map((room) => Date.parse(room.notificationSettings?.mutedUntil ?? ""))
        .filter((time) => time > Date.now()),
    ),
  );
  useEffect(() => {
    const waitMs = endsAt - Date.now();
    const timer = waitMs < MAX_TIMER_MS ? setTimeout(() => rooms.loadSoon(), waitMs) : undefined;
    return () => {
      if (Date.now() < endsAt) {
        clearTimeout(timer);
      }
    };
  }, [rooms, endsAt]);
}
