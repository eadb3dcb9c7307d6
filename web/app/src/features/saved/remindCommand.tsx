import type { Command, CommandContext } from "@kodama/chat/commands";
import { scheduleMessage, type When } from "@kodama/chat/scheduled";
import type { Room } from "@kodama/client";
import { MAX_AHEAD_MS } from "@kodama/ui/requests";
import { AlarmClock } from "lucide-react";
import { NoteReminderDialog } from "./NoteReminderDialog";
import { remindOfNote } from "./noteReminder";
import { parseReminder, type Reminder } from "./parseReminder";
import { parseRepeat, type RepeatingReminder } from "./parseRepeat";
import { splitTarget } from "./reminderTarget";
import { ScheduledReminderDialog } from "./ScheduledReminderDialog";

/**
 * Sets a private reminder, or schedules a message in a channel. A dialog asks for whatever the
 * argument does not state, and confirms everything that repeats or that others will see.
 */
export const REMIND: Command = {
  title: (t) => t("reminder.set"),
  keywords: ["reminder"],
  Icon: AlarmClock,
  slash: { names: ["remind", "リマインド"], usage: (t) => t("slash.usage.remind") },
  run: async (context, argument) => {
    const { chat, t, showDialog } = context;
    const { room, rest } = splitTarget(argument, [...chat.store.getState().rooms.values()]);
    if (room === null) {
      chat.notify(t("repeat.noChannel"));
      return false;
    }
    const reminder = parseReminder(rest, new Date());
    const { text, at } = reminder;
    const repeating = at ? undefined : parseRepeat(rest);
    if (room || repeating) {
      return schedule(context, room, repeating ?? reminder);
    }
    if (text !== "" && at && at.getTime() - Date.now() <= MAX_AHEAD_MS) {
      return remindOfNote(chat, text, at);
    }
    let isSet = false;
    const save = async (note: string, time: Date) => {
      await remindOfNote(chat, note, time);
      isSet = true;
    };
    await showDialog((close) => (
      <NoteReminderDialog initial={reminder} onSubmit={save} onClose={close} />
    ));
    return isSet;
  },
};

/** Resolves to whether the user has saved the reminder. */
async function schedule(
  { chat, showDialog }: CommandContext,
  room: Room | undefined,
  initial: Reminder | RepeatingReminder,
): Promise<boolean> {
  let isSet = false;
  const save = async (content: string, when: When) => {
    if (!room && when instanceof Date) {
      await remindOfNote(chat, content, when);
    } else {
      const { roomId } = room ?? (await chat.rooms.direct(chat.store.getState().self));
      await scheduleMessage(chat, { roomId, content }, when);
    }
    isSet = true;
  };
  await showDialog((close) => (
    <ScheduledReminderDialog room={room} initial={initial} onSubmit={save} onClose={close} />
  ));
  return isSet;
}
