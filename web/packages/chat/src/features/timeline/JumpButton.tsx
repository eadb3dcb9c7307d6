import type { Room, TimelineView } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { ArrowDown } from "lucide-react";
import { memo } from "react";
import { useStore } from "zustand";
import type { StoreApi } from "zustand/vanilla";
import { useChat } from "../../chat/context";
import { countMessagesBelow } from "./messagesBelow";
import type { InView } from "./scroll/useInView";

const MAX_COUNT = 999;

/** A button that jumps to the latest message and shows how many incoming messages are below. */
export const JumpButton = memo(function JumpButton({
  room,
  view,
  inView,
  onJump,
}: {
  readonly room: Room;
  readonly view: TimelineView;
  readonly inView: StoreApi<InView>;
  readonly onJump: () => void;
}) {
  const t = useT();
  const { userId } = useChat().client;
  const { atEnd, newest } = useStore(inView);
  if (atEnd) {
    return null;
  }
  const { count, isExact } = countMessagesBelow(view, room, userId, newest);
  return (
    <button
      type="button"
      onClick={onJump}
      title={t("history.jump", { count })}
      className="rise absolute inset-e-3 bottom-2 z-10 inline-flex size-9 items-center justify-center rounded-full bg-surface text-ink shadow-raised hover:bg-hover max-sm:size-11 lg:inset-e-[max(0.75rem,calc(50%-23rem))]"
    >
      <ArrowDown size={18} role="img" aria-label={t("history.jump", { count })} />
      {count > 0 && (
        <span
          aria-hidden="true"
          className="tabular absolute -top-2 min-w-4.5 rounded-full bg-ink px-1 text-center text-[0.6875rem] leading-4.5 font-semibold text-canvas"
        >
          {count > MAX_COUNT || !isExact ? `${Math.min(count, MAX_COUNT)}+` : count}
        </span>
      )}
    </button>
  );
});
