import type { Room, RoomNotificationSettings } from "@kodama/client";
import {
  Bell,
  BellOff,
  CheckCheck,
  FolderInput,
  Link2,
  LogOut,
  PanelRight,
  Plus,
  Star,
  StarOff,
} from "lucide-react";
import { useMemo } from "react";
import { navigate, pathOf } from "../../../browser/router";
import { useChat } from "../../../chat/context";
import { markRoomsRead } from "../../../chat/store/markAsRead";
import { isMuted } from "../../../chat/store/muted";
import { useRoomName } from "../../../chat/store/names";
import { useDates } from "../../../i18n/dates";
import { duration } from "../../../i18n/duration";
import { useLanguage, useT } from "../../../i18n/i18n";
import { deviceTimeZone, presetTime } from "../../../i18n/localTime";
import { copyToClipboard } from "../../../ui/clipboard";
import { MenuItem, MenuPopup, MenuSeparator, Submenu } from "../../../ui/Menu";
import { changeRoomSettings } from "../../notifications/roomSettings";
import { changeLayout, type LayoutChange, moveRoom, setFavorite } from "../sidebarChanges";
import { useSidebarLayout } from "../sidebarLayout";
import type { MenuDialog } from "./RoomMenuDialog";

const MAX_SECTIONS = 50;
const MUTE_SECONDS = [3_600, 8 * 3_600, 7 * 86_400];

/** The actions for one room, at its sidebar row or its title. */
export default function RoomMenu({
  room,
  anchor,
  onDialog,
  onClose,
}: {
  readonly room: Room;
  readonly anchor: HTMLElement;
  readonly onDialog: (kind: MenuDialog["kind"]) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const name = useRoomName(room);
  const control = useMemo(() => ({ current: anchor }), [anchor]);
  const { roomId } = room;
  const run = async (action: () => Promise<unknown>) => {
    await chat.attempt(action);
    requestAnimationFrame(() => refocusRow(roomId));
  };
  const copyLink = async () => {
    const isCopied = await copyToClipboard(location.origin + pathOf({ page: "room", roomId }));
    chat.notify(t(isCopied ? "message.linkCopied" : "message.copyFailed"));
  };
  return (
    <MenuPopup
      control={control}
      aria-label={t("section.actions", { name })}
      focusesFirst
      onClose={onClose}
    >
      {(room.unread > 0 || !!room.unreadMentions) && (
        <MenuItem
          icon={<CheckCheck size={16} />}
          onSelect={() => void run(() => markRoomsRead(chat, [room]))}
        >
          {t("room.markRead")}
        </MenuItem>
      )}
      <MuteItem
        room={room}
        onChange={(change) => void run(() => changeRoomSettings(chat, roomId, change))}
        onCustom={() => onDialog("mute")}
      />
      <PlacementItems
        roomId={roomId}
        onChange={(change) => void run(() => changeLayout(chat, change))}
        onNewSection={() => onDialog("section")}
      />
      <MenuSeparator />
      <MenuItem icon={<Link2 size={16} />} onSelect={() => void copyLink()}>
        {t("message.copyLink")}
      </MenuItem>
      <MenuItem
        icon={<PanelRight size={16} />}
        onSelect={() => navigate({ page: "room", roomId, panel: "about" })}
      >
        {t("room.details")}
      </MenuItem>
      {room.roomType !== "direct" && (
        <>
          <MenuSeparator />
          <MenuItem danger icon={<LogOut size={16} />} onSelect={() => onDialog("leave")}>
            {t("admin.leave")}
          </MenuItem>
        </>
      )}
    </MenuPopup>
  );
}

/** A row that moves to another section is a new element, so it loses the focus. */
function refocusRow(roomId: string): void {
  if (document.activeElement === document.body) {
    const items = [...document.querySelectorAll<HTMLElement>("[data-part=list] [data-choice]")];
    (items.find(({ dataset }) => dataset["room"] === roomId) ?? items[0])?.focus({
      preventScroll: true,
    });
  }
}

function MuteItem({
  room: { notificationSettings: settings = {} },
  onChange,
  onCustom,
}: {
  readonly room: Room;
  readonly onChange: (change: RoomNotificationSettings) => void;
  readonly onCustom: () => void;
}) {
  const t = useT();
  const dates = useDates();
  const language = useLanguage((state) => state.language);
  if (isMuted(settings)) {
    const until = settings.level !== "none" && settings.mutedUntil && new Date(settings.mutedUntil);
    return (
      <MenuItem
        icon={<Bell size={16} />}
        onSelect={() => onChange({ mutedUntil: null, ...(!until && { level: null }) })}
      >
        {until
          ? t("mute.endEarly", { time: `${dates.day(until, new Date())} ${dates.time(until)}` })
          : t("mute.end")}
      </MenuItem>
    );
  }
  const muteUntil = (at: Date) => onChange({ mutedUntil: at.toISOString() });
  return (
    <Submenu icon={<BellOff size={16} />} label={t("mute.title")}>
      {MUTE_SECONDS.map((seconds) => (
        <MenuItem key={seconds} onSelect={() => muteUntil(new Date(Date.now() + seconds * 1_000))}>
          {duration(seconds, language)}
        </MenuItem>
      ))}
      <MenuItem onSelect={() => muteUntil(presetTime("tomorrow", new Date(), deviceTimeZone()))}>
        {t("mute.tomorrow")}
      </MenuItem>
      <MenuItem onSelect={() => onChange({ level: "none", mutedUntil: null })}>
        {t("mute.forever")}
      </MenuItem>
      <MenuItem onSelect={onCustom}>{t("time.custom")}</MenuItem>
    </Submenu>
  );
}

function PlacementItems({
  roomId,
  onChange,
  onNewSection,
}: {
  readonly roomId: string;
  readonly onChange: (change: LayoutChange) => void;
  readonly onNewSection: () => void;
}) {
  const t = useT();
  const { favorites, sections } = useSidebarLayout();
  const isFavorite = favorites.includes(roomId);
  const current = isFavorite ? undefined : sections.find(({ roomIds }) => roomIds.includes(roomId));
  return (
    <>
      <MenuItem
        icon={isFavorite ? <StarOff size={16} /> : <Star size={16} />}
        onSelect={() => onChange(setFavorite(roomId, !isFavorite))}
      >
        {t(isFavorite ? "section.unfavorite" : "section.favorite")}
      </MenuItem>
      <Submenu icon={<FolderInput size={16} />} label={t("section.move")}>
        {sections
          .filter((section) => section !== current)
          .map(({ name }) => (
            <MenuItem key={name} onSelect={() => onChange(moveRoom(roomId, name))}>
              <bdi translate="no" className="wrap-anywhere">
                {name}
              </bdi>
            </MenuItem>
          ))}
        {current && (
          <MenuItem onSelect={() => onChange(moveRoom(roomId, ""))}>
            {t("section.remove", { name: current.name })}
          </MenuItem>
        )}
        {sections.length < MAX_SECTIONS && (
          <MenuItem icon={<Plus size={16} />} onSelect={onNewSection}>
            {t("section.new")}
          </MenuItem>
        )}
      </Submenu>
    </>
  );
}
