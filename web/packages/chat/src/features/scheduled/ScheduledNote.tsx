import type { Room } from "@kodama/client";
import { cx, Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useChat } from "../../chat/context";
import { useServerList } from "../../chat/store/serverList";
import { scheduledOf } from "./scheduledList";

/**
 * Counts the scheduled messages of a room or thread, above its composer. Failures appear in every
 * room, because their own room may be gone.
 */
export default function ScheduledNote({
  room,
  rootSeq,
}: {
  readonly room: Room;
  readonly rootSeq?: number;
}) {
  const t = useT();
  const items = useServerList(scheduledOf(useChat()), (items) => items);
  const isRoom = rootSeq === undefined;
  const here = items.filter(
    ({ roomId, threadSeq }) => roomId === room.roomId && (isRoom || threadSeq === rootSeq),
  );
  const failed = (isRoom ? items : here).filter(({ state }) => state === "failed").length;
  const count = failed || here.length;
  return (
    <p
      aria-live="polite"
      className="mx-auto flex w-full max-w-column px-6 text-xs md:px-7 print:hidden"
    >
      {count > 0 && (
        <Link
          to={{ page: "later" }}
          className={cx(
            "py-1.5 underline decoration-dotted underline-offset-3",
            failed ? "text-danger" : "text-ink-soft",
          )}
        >
          {t(failed ? "scheduled.failed" : "scheduled.count", { count })}
        </Link>
      )}
    </p>
  );
}
