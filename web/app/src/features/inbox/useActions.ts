import { allUnreadPositions, markRead, nameOfRoom, useChat } from "@kodama/chat";
import { canComplete, completeTask } from "@kodama/chat/tasks";
import type { Message } from "@kodama/client";
import { useDates, useT } from "@kodama/ui/i18n";
import { useState } from "react";
import type { Selection } from "../listdetail/selection";
import { type Change, mute, snooze, unfollow } from "./actions";
import { type Entry, positionsOf } from "./entries";
import { findPreview } from "./previews";
import type { Filter } from "./useEntries";
import type { Rows } from "./useRows";

export type InboxActions = ReturnType<typeof useActions>;

/** The actions that clear rows. Each is one step of Undo. */
export function useActions(filter: Filter, rows: Rows, selection: Selection<Entry>) {
  const t = useT();
  const dates = useDates();
  const chat = useChat();
  const [snoozed, setSnoozed] = useState<{ readonly entry: Entry; readonly message: Message }>();

  const clear = (entries: readonly Entry[], change?: Change, positions = positionsOf(entries)) => {
    const reselect = selection.leave(entries);
    // The other filters also list what has been read.
    const putBack = filter === "all" ? rows.remove(entries) : undefined;
    void markRead(chat, positions, {
      text: t("inbox.marked", { count: Math.max(1, entries.length) }),
      ...change,
      onRevert() {
        putBack?.();
        reselect();
      },
    });
  };
  /** An open request cannot be cleared, so the selection only moves on. */
  const skip = () => {
    selection.move(1);
    chat.notify(t("requests.stays"));
  };
  return {
    clear: (entries: readonly Entry[]) =>
      entries.some(({ request }) => request) ? skip() : clear(entries),
    /** Finishes the task of a row. The mention in its message then needs no attention either. */
    complete(entry: Entry) {
      const { request } = entry;
      if (request && canComplete(request, chat.client.userId)) {
        const reselect = selection.leave([entry]);
        const putBack = rows.remove([entry]);
        chat.reads.mention(request);
        void completeTask(chat, request, () => {
          putBack();
          reselect();
        });
      }
    },
    /** Includes muted rooms, and mentions and threads that the list has not loaded. */
    clearAll() {
      const all = allUnreadPositions(chat);
      const clearable = rows.entries.filter(({ request }) => !request);
      if (filter === "mentions") {
        const positions = all.flatMap(({ roomId, mentions }) =>
          mentions ? { roomId, mentions } : [],
        );
        void markRead(chat, positions);
      } else if (filter === "threads") {
        void markRead(chat, positionsOf(rows.entries));
      } else if (all.length > 0 || clearable.length > 0) {
        clear(clearable, undefined, all);
      }
    },
    mute(entry: Entry) {
      const { room, root } = entry;
      const name = nameOfRoom(room, chat.store.getState(), t);
      if (entry.request) {
        skip();
      } else if (root) {
        clear([entry], { text: t("inbox.unfollowed"), undo: unfollow(chat, root) });
      } else if (entry.to.root) {
        clear([entry]); // The user does not follow this thread.
      } else {
        clear([entry], { text: t("inbox.muted", { name }), undo: mute(chat, room) });
      }
    },
    /** Opens the dialog that asks for the time. */
    snooze(entry: Entry) {
      const message = findPreview(chat, entry) ?? entry.root ?? entry.room.lastMessage;
      if (entry.request) {
        skip();
      } else {
        setSnoozed(message && { entry, message });
      }
    },
    snoozeDialog: snoozed && {
      onClose: () => setSnoozed(undefined),
      async onSubmit(at: Date) {
        const undo = await snooze(chat, snoozed.message, at);
        clear([snoozed.entry], { text: t("reminder.at", { when: dates.dateTime(at) }), undo });
      },
    },
  };
}
