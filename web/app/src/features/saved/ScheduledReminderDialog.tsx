import { ScheduleDialog, type When } from "@kodama/chat/scheduled";
import type { Room } from "@kodama/client";
import { TextAreaField } from "@kodama/ui";
import { deviceTimeZone, useT } from "@kodama/ui/i18n";
import { useState } from "react";
import type { Reminder } from "./parseReminder";
import type { RepeatingReminder } from "./parseRepeat";

/** Confirms a reminder that repeats, or that is posted in a channel. */
export function ScheduledReminderDialog({
  room,
  initial,
  onSubmit,
  onClose,
}: {
  /** Undefined for the user's notes to self. */
  readonly room: Room | undefined;
  readonly initial: Reminder | RepeatingReminder;
  readonly onSubmit: (text: string, when: When) => Promise<void>;
  readonly onClose: () => void;
}) {
  const t = useT();
  const [text, setText] = useState(initial.text);
  const repeats = "rule" in initial;
  return (
    <ScheduleDialog
      title={room ? t("repeat.remind", { name: room.name ?? "" }) : t("reminder.open")}
      action={t("reminder.set")}
      startsRepeating={repeats}
      rule={repeats ? initial.rule && { ...initial.rule, timeZone: deviceTimeZone() } : undefined}
      initial={repeats ? undefined : initial.at}
      isValid={text.trim() !== ""}
      onSubmit={(when) => onSubmit(text.trim(), when)}
      onClose={onClose}
    >
      <TextAreaField
        label={t(room ? "scheduled.text" : "reminder.note")}
        {...(repeats && !initial.rule && { hint: t("repeat.unclear") })}
        rows={2}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
    </ScheduleDialog>
  );
}
