import type { Message } from "@kodama/client";
import { usePageActive } from "@kodama/ui/browser";
import { useEffect, useRef } from "react";
import { useChat, useChatState } from "../../chat/context";
import { isUnreadMention } from "../../chat/store/mentions";

/** The server lists at most this many unread mentions of a room; older ones may be unread too. */
const MAX_LISTED = 100;

/** Reports a mention as seen once the middle of its row is on screen. Place it inside the row. */
export function MentionSensor({ message }: { readonly message: Message }) {
  const { reads } = useChat();
  const attended = usePageActive();
  const isUnread = useChatState(({ rooms }) => {
    const room = rooms.get(message.roomId);
    return (
      isUnreadMention(room, message.seq) ||
      message.seq < (room?.mentions?.[MAX_LISTED - 1]?.seq ?? 0)
    );
  });
  const middle = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    if (!attended || !isUnread || !middle.current) {
      return;
    }
    const observer = new IntersectionObserver((entries) => {
      if (entries.some((entry) => entry.isIntersecting)) {
        reads.mention(message);
      }
    });
    observer.observe(middle.current);
    return () => observer.disconnect();
  }, [reads, message, attended, isUnread]);
  return <span ref={middle} className="absolute inset-y-[min(50%,4rem)] inset-s-0" />;
}
