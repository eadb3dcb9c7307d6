import { useChat } from "@kodama/chat";
import type { Room, ScheduledMessage } from "@kodama/client";
import { Button, Dialog, DialogBody } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { isEmptyList, LoadMore, usePages } from "@kodama/ui/requests";
import { useCallback, useState } from "react";
import { type Action, ScheduledDialog } from "./ScheduledDialog";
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
  const [chosen, choose] = useState<{ action: Action; message: ScheduledMessage }>();
  const back = () => {
    choose(undefined);
    pages.reload();
  };

  return chosen ? (
    <ScheduledDialog {...chosen} onClose={back} />
  ) : (
    <Dialog open title={t("repeat.title")} onClose={onClose}>
      <DialogBody>
        {pages.items.map((series) => (
          <ScheduledItem
            key={series.scheduledId}
            message={series}
            showsSender
            actions={ACTIONS}
            onAction={(action) => choose({ action, message: series })}
          />
        ))}
        {isEmptyList(pages) && <p className="pb-4 text-sm text-ink-soft">{t("repeat.none")}</p>}
        <LoadMore pages={pages} />
      </DialogBody>
    </Dialog>
  );
}
