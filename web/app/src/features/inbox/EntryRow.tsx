import { useT } from "@kodama/ui/i18n";
import { AlarmClock, BellOff, Check } from "lucide-react";
import { ConversationRow } from "../listdetail/ConversationRow";
import type { Selection } from "../listdetail/selection";
import { type Entry, isUnread } from "./entries";
import { usePreviewMessage } from "./previews";
import type { InboxActions } from "./useActions";

export function EntryRow({
  entry,
  selection,
  actions,
  isTabStop,
  isClearable,
}: {
  readonly entry: Entry;
  readonly selection: Selection<Entry>;
  readonly actions: InboxActions;
  readonly isTabStop: boolean;
  /** Whether Done removes the row, even if it has been read. */
  readonly isClearable: boolean;
}) {
  const t = useT();
  const { room, root, unread, mentions } = entry;
  const message = usePreviewMessage(entry);
  return (
    <ConversationRow
      item={entry}
      room={room}
      message={message}
      subject={root?.seq === entry.previewSeq ? undefined : root}
      isUnread={isUnread(entry)}
      isSelected={entry.key === selection.selected?.key}
      isTabStop={isTabStop}
      onSelect={() => selection.select(entry)}
      countSlot={
        isUnread(entry) && (
          <span className="tabular flex shrink-0 items-center gap-1.5 text-xs font-bold text-ink">
            {mentions.length > 0 && (
              <span
                role="img"
                aria-label={t("inbox.mentioned")}
                dir="ltr"
                className="rounded-full bg-ink px-1.5 leading-4.5 text-paper"
              >
                {`@${mentions.length}`}
              </span>
            )}
            {unread > 0 && (
              <span role="img" aria-label={t("inbox.unread", { count: unread })}>
                {unread > 999 ? "999+" : unread}
              </span>
            )}
          </span>
        )
      }
      actions={[
        {
          label: t("inbox.dismiss"),
          Icon: Check,
          run: () => actions.clear([entry]),
          isShownOnTouch: isClearable && !isUnread(entry),
        },
        { label: t("inbox.snooze"), Icon: AlarmClock, run: () => actions.snooze(entry) },
        ...(entry.to.root && !root
          ? []
          : [
              {
                label: t(root ? "thread.unfollow" : "mute.title"),
                Icon: BellOff,
                run: () => actions.mute(entry),
              },
            ]),
      ]}
    />
  );
}
