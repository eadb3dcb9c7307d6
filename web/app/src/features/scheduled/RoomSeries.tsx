import { useChat, useChatState } from "@kodama/chat";
import { MessageField } from "@kodama/chat/input";
import type { Room, ScheduledMessage } from "@kodama/client";
import { Button, Dialog, DialogBody } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog, isEmptyList, LoadMore, usePages } from "@kodama/ui/requests";
import { useCallback, useState } from "react";
import { ScheduledItem } from "./ScheduledItem";

const ACTIONS = [
  ["takeOver", "repeat.takeOver"],
  ["stop", "repeat.stop"],
] as const;

/** Lets a room admin list, take over and stop the repeating messages of all members. */
export function RoomSeriesButton({ room }: { readonly room: Room }) {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button kind="quiet" size="small" onClick={() => setOpen(true)}>
        {t("repeat.title")}
      </Button>
      {isOpen && <RoomSeries room={room} onClose={() => setOpen(false)} />}
    </>
  );
}

function RoomSeries({ room, onClose }: { readonly room: Room; readonly onClose: () => void }) {
  const t = useT();
  const api = useChat().client.api.scheduled;
  const { roomId } = room;
  const pages = usePages(
    useCallback(
      async (cursor, signal) => {
        const { scheduled, nextCursor } = await api.listSeries(roomId, { cursor }, { signal });
        return { items: scheduled, nextCursor };
      },
      [api, roomId],
    ),
  );
  const [chosen, choose] = useState<{ action: "takeOver" | "stop"; series: ScheduledMessage }>();
  const back = () => {
    choose(undefined);
    pages.reload();
  };

  if (chosen?.action === "takeOver") {
    return <TakeOverDialog room={room} series={chosen.series} onClose={back} />;
  }
  return chosen ? (
    <FormDialog
      title={t("repeat.stop.title")}
      hint={t("repeat.stop.hint")}
      action={t("repeat.stop")}
      kind="danger"
      isValid
      onSubmit={() => api.stopSeries(roomId, chosen.series.scheduledId)}
      onClose={back}
    >
      {null}
    </FormDialog>
  ) : (
    <Dialog open title={t("repeat.title")} onClose={onClose}>
      <DialogBody>
        {pages.items.map((series) => (
          <ScheduledItem
            key={series.scheduledId}
            message={series}
            showsSender
            actions={ACTIONS}
            onAction={(action) => choose({ action, series })}
          />
        ))}
        {isEmptyList(pages) && <p className="pb-4 text-sm text-ink-soft">{t("repeat.none")}</p>}
        <LoadMore pages={pages} />
      </DialogBody>
    </Dialog>
  );
}

function TakeOverDialog({
  room,
  series,
  onClose,
}: {
  readonly room: Room;
  readonly series: ScheduledMessage;
  readonly onClose: () => void;
}) {
  const t = useT();
  const api = useChat().client.api.scheduled;
  const [text, setText] = useState(series.content);
  const excess = [...text].length - useChatState((state) => state.maxContent);
  return (
    <FormDialog
      title={t("repeat.takeOver")}
      hint={t("repeat.takeOver.hint")}
      action={t("repeat.takeOver")}
      isValid={excess <= 0 && text.trim() !== ""}
      onSubmit={() => api.takeOverSeries(room.roomId, series.scheduledId, text.trimEnd())}
      isUnsaved={() => text !== series.content}
      onClose={onClose}
    >
      <MessageField
        data-autofocus
        room={room}
        label={t("scheduled.text")}
        text={text}
        error={excess > 0 ? t("composer.tooLong", { count: excess }) : undefined}
        onChange={setText}
      />
    </FormDialog>
  );
}
