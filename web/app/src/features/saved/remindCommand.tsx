import type { Command } from "@kodama/chat/commands";
import { MAX_AHEAD_MS } from "@kodama/ui/requests";
import { AlarmClock } from "lucide-react";
import { NoteReminderDialog } from "./NoteReminderDialog";
import { remindOfNote } from "./noteReminder";
import { parseReminder } from "./parseReminder";

/** Sets a private reminder. A dialog asks for whatever the argument does not state. */
export const REMIND: Command = {
  title: (t) => t("reminder.set"),
  keywords: ["reminder"],
  Icon: AlarmClock,
  slash: { names: ["remind", "リマインド"], usage: (t) => t("slash.usage.remind") },
  run: async ({ chat, showDialog }, argument) => {
    const reminder = parseReminder(argument, new Date());
    const { text, at } = reminder;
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
