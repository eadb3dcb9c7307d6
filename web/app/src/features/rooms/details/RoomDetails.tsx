import { useRoomName } from "@kodama/chat";
import { isGroupMessage, type Room } from "@kodama/client";
import { direction, IconButton } from "@kodama/ui";
import { useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import * as Tabs from "@radix-ui/react-tabs";
import { ArrowLeft, X } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { RoomFiles } from "../../attachments/RoomFiles";
import { type RoomAction, RoomActionDialog } from "../RoomActionDialog";
import { About } from "./About";
import { Members } from "./Members";
import { RoomRequests } from "./RoomRequests";
import { RoomSettings } from "./RoomSettings";

const TABS = ["about", "members", "files", "tasks", "settings"] as const;
const PANEL = "quiet-scroll min-h-0 flex-1 overflow-y-auto outline-offset-[-2px]";

/** The room details panel. Each tab loads its data when it is selected. */
export default function RoomDetails({
  room,

  onClose,
}: {
  readonly room: Room;

  readonly onClose: () => void;
}) {
  const t = useT();

  const name = useRoomName(room);
  const [change, setChange] = useState<RoomAction | null>(null);

  const isAlone = useWidth() === "narrow"; // On narrow screens the panel replaces the conversation.
  const closeButton = useFocusWithin();
  return (
    <>
      <header className="flex min-h-13 shrink-0 items-center gap-1 px-1 py-1.5 md:min-h-14 md:gap-2 md:pe-3 md:ps-5">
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
              : t(isGroupMessage(room) ? "room.unnamed" : `room.${room.roomType}`)}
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
      <Tabs.Root dir={direction()} defaultValue="about" className="flex min-h-0 flex-1 flex-col">
        <Tabs.List
          aria-label={t("room.details")}
          className="flex shrink-0 flex-wrap border-b border-line px-2.5"
        >
          {TABS.filter((tab) => tab !== "members" || room.roomType !== "direct").map((tab) => (
            <Tabs.Trigger
              key={tab}
              value={tab}
              className="-mb-px min-h-11 flex-auto truncate border-b-2 border-transparent px-1 font-semibold text-ink-faint outline-offset-[-2px] hover:text-ink aria-selected:border-ink aria-selected:text-ink md:min-h-9"
            >
              {t(`details.${tab}`)}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        <Tabs.Content value="about" className={PANEL}>
          <About room={room} onChoose={setChange} />
        </Tabs.Content>
        <Tabs.Content value="members" className={PANEL}>
          <Members room={room} onChoose={setChange} />
        </Tabs.Content>
        <Tabs.Content value="files" className={PANEL}>
          <RoomFiles roomId={room.roomId} />
        </Tabs.Content>
        <Tabs.Content value="tasks" className={PANEL}>
          <RoomRequests roomId={room.roomId} />
        </Tabs.Content>
        <Tabs.Content value="settings" className={PANEL}>
          <RoomSettings room={room} onChoose={setChange} />
        </Tabs.Content>
      </Tabs.Root>
      {change !== null && (
        <RoomActionDialog room={room} change={change} onClose={() => setChange(null)} />
      )}
    </>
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
