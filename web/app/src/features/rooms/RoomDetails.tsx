import type { Room } from "@kodama/client";
import { ArrowLeft, X } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { useWidth } from "../../browser/page";
import { useChat, useIsGuest } from "../../chat/context";
import { useRoomName } from "../../chat/store/names";
import { InlineText } from "../../content/InlineText";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { Button, IconButton } from "../../ui/Button";
import { ErrorNotice } from "../../ui/Notice";
import { RoomFiles } from "../attachments/RoomFiles";
import { MeetingButton } from "../calls/MeetingButton";
import { RoomArchiveButton } from "../compliance/RoomArchiveButton";
import { RoomRetention } from "../compliance/RoomRetention";
import { IncomingWebhooks } from "../integrations/incoming/IncomingWebhooks";
import {
  OutgoingWebhooks,
  OutgoingWebhooksNotice,
} from "../integrations/outgoing/OutgoingWebhooks";
import { BlockButton } from "../moderation/BlockControls";
import { SlowModeSetting } from "../moderation/SlowModeSetting";
import { UserProfile } from "../users/UserProfile";
import { AnnouncementSetting } from "./AnnouncementSetting";
import { Members } from "./Members";
import { type RoomAction, RoomActionDialog } from "./RoomActionDialog";
import { SidebarPlacement } from "./SidebarPlacement";

/** The room details panel: members, settings and actions. */
export default function RoomDetails({
  room,
  notificationsSlot,
  onClose,
}: {
  readonly room: Room;
  /** The room's notification settings. */
  readonly notificationsSlot: ReactNode;
  readonly onClose: () => void;
}) {
  const t = useT();
  const isGuest = useIsGuest();
  const chat = useChat();
  const name = useRoomName(room);
  const [change, setChange] = useState<RoomAction | null>(null);
  // Refresh, because not every member is notified of joins and leaves.
  useEffect(() => {
    chat.store.setState({ listedRoomId: room.roomId });
    void chat.members.refresh(room.roomId);
    return () => chat.store.setState({ listedRoomId: undefined });
  }, [chat, room.roomId]);
  const managesWebhooks = canManage(room) && !isGuest;
  const isAlone = useWidth() === "narrow"; // On narrow screens the panel replaces the conversation.
  const closeButton = useFocusWithin();
  return (
    <>
      <header className="flex min-h-13 shrink-0 items-center gap-1 px-1 py-1.5 md:min-h-14 md:gap-2 md:pr-3 md:pl-5">
        <div className="min-w-0 flex-1">
          <h2 translate="no" className="truncate text-base leading-snug font-bold">
            <bdi>{name}</bdi>
          </h2>
          <p
            translate={room.roomType === "direct" ? "no" : undefined}
            className="truncate text-fine leading-snug text-ink-faint"
          >
            {room.roomType === "direct"
              ? `@${room.peer?.username ?? ""}`
              : t(`room.${room.roomType}`)}
          </p>
        </div>
        <IconButton
          ref={closeButton}
          label={t(isAlone ? "thread.back" : "app.close")}
          onClick={onClose}
          className="max-md:order-first max-md:size-11"
        >
          {isAlone ? (
            <ArrowLeft size={20} aria-hidden="true" />
          ) : (
            <X size={18} aria-hidden="true" />
          )}
        </IconButton>
      </header>
      <div className="quiet-scroll min-h-0 flex-1 overflow-y-auto">
        {room.peer && <UserProfile user={room.peer} />}
        {room.topic && (
          <p dir="auto" className="px-5 pb-2 wrap-anywhere text-ink-soft">
            <InlineText text={room.topic} />
          </p>
        )}
        <MeetingButton room={room} />
        {notificationsSlot}
        <SidebarPlacement roomId={room.roomId} />
        <RoomFiles roomId={room.roomId} />
        {!room.peer && (
          <Members
            room={room}
            onInvite={() => setChange({ kind: "invite" })}
            onRemove={(member) => setChange({ kind: "remove", member })}
            onBan={(member) => setChange({ kind: "ban", member })}
            onTransferOwnership={(member) => setChange({ kind: "handOver", member })}
          />
        )}
        {canEdit(room) && <AnnouncementSetting room={room} />}
        {canEdit(room) && <SlowModeSetting room={room} />}
        <RoomRetention room={room} />
        {managesWebhooks && <IncomingWebhooks room={room} />}
        {managesWebhooks && <OutgoingWebhooks room={room} />}
        {!room.peer && !managesWebhooks && <OutgoingWebhooksNotice room={room} />}
        <RoomArchiveButton room={room} />
        {room.peer && !room.peer.former && (
          <div className="px-2.5 pt-1 pb-5">
            <BlockButton userId={room.peer.userId} />
          </div>
        )}
        {room.roomType !== "direct" && <Actions room={room} onChoose={setChange} />}
      </div>
      {change !== null && (
        <RoomActionDialog room={room} change={change} onClose={() => setChange(null)} />
      )}
    </>
  );
}

/** Whether the user is an owner or admin of the room. */
function canManage(room: Room): boolean {
  return room.roomType !== "direct" && (room.role === "owner" || room.role === "admin");
}

function canEdit(room: Room): boolean {
  return canManage(room) && !room.archived;
}

/** The room actions available to the user, with irreversible ones last. */
function Actions({
  room,
  onChoose,
}: {
  readonly room: Room;
  readonly onChoose: (change: RoomAction) => void;
}) {
  const t = useT();
  const chat = useChat();
  const archiving = useAction();
  return (
    <div className="flex flex-wrap gap-1 px-2.5 pt-3 pb-5">
      {canEdit(room) && (
        <Button kind="quiet" onClick={() => onChoose({ kind: "rename" })} size="small">
          {t("admin.rename")}
        </Button>
      )}
      {canEdit(room) && (
        <Button kind="quiet" onClick={() => onChoose({ kind: "topic" })} size="small">
          {t("topic.edit")}
        </Button>
      )}
      {canManage(room) && (
        <Button kind="quiet" onClick={() => onChoose({ kind: "bans" })} size="small">
          {t("bans.title")}
        </Button>
      )}
      {room.role === "owner" && (
        <Button
          kind="quiet"
          busy={archiving.busy}
          onClick={() =>
            room.archived
              ? void archiving.run(() => chat.rooms.archive(room.roomId, false))
              : onChoose({ kind: "archive" })
          }
          size="small"
        >
          {t(room.archived ? "admin.restore" : "admin.archive")}
        </Button>
      )}
      <Button kind="quietDanger" onClick={() => onChoose({ kind: "leave" })} size="small">
        {t("admin.leave")}
      </Button>
      {room.role === "owner" && (
        <Button kind="quietDanger" onClick={() => onChoose({ kind: "delete" })} size="small">
          {t("admin.delete")}
        </Button>
      )}
      {archiving.error !== null && <ErrorNotice>{archiving.error}</ErrorNotice>}
    </div>
  );
}

/** Focuses an element on mount and restores the previous focus on unmount. */
function useFocusWithin() {
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const before = document.activeElement;
    first.current?.focus();
    return () => {
      if (before instanceof HTMLElement && before.isConnected) {
        before.focus();
      }
    };
  }, []);
  return first;
}
