import { parseDate } from "@internationalized/date";
import type { Room } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice, Field } from "@kodama/ui";
import { deviceTimeZone, fieldsOf, resolveTime, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useState } from "react";
import { useChat } from "../../../chat/context";

/** Jumps to the first message on or after a day in the device's time zone, or else to the latest. */
export default function DateDialog({
  room,
  threadSeq,
  initial,
  onGo,
  onClose,
}: {
  readonly room: Room;
  readonly threadSeq: number | undefined;
  readonly initial: Date;
  readonly onGo: (seq: number) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const jumping = useAction();
  const zone = deviceTimeZone();
  const [date, setDate] = useState(fieldsOf(initial, zone).date);
  const chosen = resolveTime({ date, time: "00:00" }, zone)?.at;
  const today = parseDate(fieldsOf(new Date(), zone).date);
  const presets = [
    ["history.today", today.toDate(zone)],
    ["history.date.week", today.subtract({ weeks: 1 }).toDate(zone)],
    ["history.date.month", today.subtract({ months: 1 }).toDate(zone)],
    ["history.date.start", new Date(0)],
  ] as const;

  const find = async (fromTime?: string) => {
    const range = {
      fromTime,
      limit: 1,
      ...(threadSeq ? { threadSeq } : { inRoom: true as const }),
    };
    return (await chat.client.api.messages(room.roomId, range, { preview: room.role === null }))
      .messages[0];
  };
  const jump = (day: Date) =>
    void jumping.run(async () => {
      const first = await find(new Date(Math.max(0, day.getTime())).toISOString());
      const target = first ?? (await find());
      onClose();
      if (target) {
        onGo(target.seq);
      }
      if (!first) {
        chat.notify(t("history.date.none"));
      }
    });

  return (
    <Dialog open onClose={onClose} title={t("history.date")}>
      <form
        className="flex min-h-0 flex-col"
        onSubmit={(event) => {
          event.preventDefault();
          if (chosen) {
            jump(chosen);
          }
        }}
      >
        <DialogBody>
          <div className="space-y-4">
            <Field
              type="date"
              label={t("time.date")}
              value={date}
              data-autofocus
              onChange={({ target }) => setDate(target.value)}
            />
            <div className="grid grid-cols-2 gap-2">
              {presets.map(([label, day]) => (
                <Button key={label} busy={jumping.busy} onClick={() => jump(day)}>
                  {t(label)}
                </Button>
              ))}
            </div>
            {jumping.error !== null && <ErrorNotice>{jumping.error}</ErrorNotice>}
          </div>
        </DialogBody>
        <DialogActions>
          <Button onClick={onClose}>{t("app.cancel")}</Button>
          <Button kind="primary" type="submit" busy={jumping.busy} disabled={!chosen}>
            {t("history.date.go")}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
