import { useChat, useIsGuest, usePermission } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { MakePrivate } from "../../channels/MakePrivate";
import { RoomArchiveButton } from "../../compliance/RoomArchiveButton";
import { RoomRetention } from "../../compliance/RoomRetention";
import { RoomAddresses } from "../../integrations/email/RoomAddresses";
import { IncomingWebhooks } from "../../integrations/incoming/IncomingWebhooks";
import { OutgoingWebhooks } from "../../integrations/outgoing/OutgoingWebhooks";
import { SlowModeSetting } from "../../moderation/SlowModeSetting";
import RoomNotifications from "../../notifications/RoomNotifications";
import { RoomSeriesButton } from "../../scheduled/RoomSeries";
import type { RoomAction } from "../RoomActionDialog";
import { AnnouncementSetting } from "./AnnouncementSetting";
import { MembersManageSetting } from "./MembersManageSetting";
import { ModelSetting } from "./ModelSetting";
import { useRoomRights } from "./permissions";

/** The settings that the user's role allows, with irreversible actions last. */
export function RoomSettings({
  room,
  onChoose,
}: {
  readonly room: Room;
  readonly onChoose: (action: RoomAction) => void;
}) {
  const t = useT();
  const mayExport = usePermission("export_rooms");
  const chat = useChat();
  const { owns, manages, edits, restores } = useRoomRights(room);
  const managesWebhooks = !useIsGuest() && manages;
  const archiving = useAction();
  const toggleArchived = () =>
    room.archived
      ? void archiving.run(() => chat.rooms.archive(room.roomId, false))
      : onChoose({ kind: "archive" });
  return (
    // A section that is loading hides those below it, so that no button moves under the pointer.
    <div className="pt-1 pb-5 [&>[data-loading]~*]:hidden">
      <RoomNotifications room={room} />
      {manages && edits && <AnnouncementSetting room={room} />}
      {manages && edits && <MembersManageSetting room={room} />}
      {manages && edits && <SlowModeSetting room={room} />}
      {manages && <ModelSetting room={room} />}
      {owns && <MakePrivate room={room} />}
      <RoomRetention room={room} />
      {managesWebhooks && <RoomAddresses room={room} />}
      {managesWebhooks && <IncomingWebhooks room={room} />}
      {managesWebhooks && <OutgoingWebhooks room={room} />}
      {mayExport && <RoomArchiveButton room={room} />}
      {(manages || restores) && (
        <div className="flex flex-wrap gap-1 px-2.5 pt-3">
          {manages && (
            <Button kind="quiet" size="small" onClick={() => onChoose({ kind: "bans" })}>
              {t("bans.title")}
            </Button>
          )}
          {manages && <RoomSeriesButton room={room} />}
          {(owns || restores) && (
            <Button kind="quiet" size="small" busy={archiving.busy} onClick={toggleArchived}>
              {t(room.archived ? "admin.restore" : "admin.archive")}
            </Button>
          )}
          {owns && (
            <Button kind="quietDanger" size="small" onClick={() => onChoose({ kind: "delete" })}>
              {t("admin.delete")}
            </Button>
          )}
          {archiving.error !== null && <ErrorNotice>{archiving.error}</ErrorNotice>}
        </div>
      )}
    </div>
  );
}
