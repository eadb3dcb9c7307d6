import { isNotes } from "@kodama/chat";
import { InlineText } from "@kodama/chat/content";
import { UserProfile } from "@kodama/chat/users";
import type { Room } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { MeetingButton } from "../../calls/MeetingButton";
import { OutgoingWebhooksNotice } from "../../integrations/outgoing/OutgoingWebhooks";
import { BlockButton } from "../../moderation/BlockControls";
import type { RoomAction } from "../RoomActionDialog";
import { useRoomRights } from "./permissions";

/** The first tab of the details: the room's topic, or the other user's profile. */
export function About({
  room,
  onChoose,
}: {
  readonly room: Room;
  readonly onChoose: (action: RoomAction) => void;
}) {
  const t = useT();
  const dates = useDates();
  const { edits, maintains } = useRoomRights(room);
  const { peer, topic, createdAt } = room;
  return (
    <div className="pt-3 pb-5">
      {peer && <UserProfile user={peer} />}
      {topic && (
        <p dir="auto" className="px-5 pb-2 wrap-anywhere">
          <InlineText text={topic} />
        </p>
      )}
      {!peer && createdAt && (
        <p className="px-5 pb-2 text-fine text-ink-faint">
          {t("details.created", { date: dates.date(new Date(createdAt)) })}
        </p>
      )}
      <MeetingButton room={room} />
      {!peer && <OutgoingWebhooksNotice room={room} />}
      <div className="flex flex-wrap gap-1 px-2.5 pt-1">
        {edits && (
          <Button kind="quiet" size="small" onClick={() => onChoose({ kind: "rename" })}>
            {t("admin.rename")}
          </Button>
        )}
        {maintains && (
          <Button kind="quiet" size="small" onClick={() => onChoose({ kind: "topic" })}>
            {t("topic.edit")}
          </Button>
        )}
        {peer && !peer.former && !isNotes(room) && <BlockButton userId={peer.userId} />}
        {room.roomType !== "direct" && !room.managed && (
          <Button kind="quietDanger" size="small" onClick={() => onChoose({ kind: "leave" })}>
            {t("admin.leave")}
          </Button>
        )}
      </div>
    </div>
  );
}
