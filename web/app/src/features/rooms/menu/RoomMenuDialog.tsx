import type { Room } from "@kodama/client";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import TimeDialog from "../../../requests/TimeDialog";
import { changeRoomSettings } from "../../notifications/roomSettings";
import { RoomActionDialog } from "../RoomActionDialog";
import { SectionNameDialog } from "../SectionNameDialog";
import { moveRoom } from "../sidebarChanges";

export interface MenuDialog {
  readonly kind: "mute" | "section" | "leave";
  readonly room: Room;
}

/** The dialogs that the room menu opens. */
export default function RoomMenuDialog({
  kind,
  room,
  onClose,
}: MenuDialog & { readonly onClose: () => void }) {
  const t = useT();
  const chat = useChat();
  switch (kind) {
    case "mute":
      return (
        <TimeDialog
          title={t("mute.until")}
          action={t("mute.title")}
          onSubmit={(at) => changeRoomSettings(chat, room.roomId, { mutedUntil: at.toISOString() })}
          onClose={onClose}
        />
      );
    case "section":
      return <SectionNameDialog change={(name) => moveRoom(room.roomId, name)} onClose={onClose} />;
    case "leave":
      return <RoomActionDialog room={room} change={{ kind }} onClose={onClose} />;
  }
}
